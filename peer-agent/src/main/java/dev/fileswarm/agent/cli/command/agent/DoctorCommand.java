package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

@CommandLine.Command(
        name = "doctor",
        description = "Check your setup and suggest fixes",
        footer = {
            "",
            "Checks the home and its settings, the tracker, clock, credential, ports, disk and pins. While the agent is running, it",
            "also tests whether this machine is reachable. Names the platform, and the guards against losing data that it lacks.",
            "Exits with status 1 if there is a problem.",
            "",
            "Examples:",
            "  fileswarm doctor",
            "  fileswarm doctor --json"
        })
public final class DoctorCommand extends Command {
    @Override
    protected ExitStatus run() throws InterruptedException {
        List<Finding> findings = new Examination(invocation()).findings();
        for (Finding finding : findings) show(finding);
        long wrong = findings.stream().filter(finding -> !finding.isFine()).count();
        output().result(Map.of("problems", wrong));
        if (wrong > 0) {
            throw new CommandFailure(
                    ErrorCode.PROBLEMS_FOUND, Count.of(wrong, "problem") + " found", "fix them in the order listed");
        }
        output().line(conclusion(findings));
        return ExitStatus.OK;
    }

    private String conclusion(List<Finding> findings) {
        if (findings.stream().anyMatch(DoctorCommand::isAboutSubscription))
            return "the setup is fine, but a subscription needs attention";
        if (findings.stream().anyMatch(DoctorCommand::isAboutKeys))
            return "the setup is fine, but a changed key needs attention";
        if (findings.stream().anyMatch(DoctorCommand::isAboutTags))
            return "the setup is fine, but a tag needs attention";
        return "No problems found";
    }

    private static boolean isAboutTags(Finding finding) {
        return finding.about().equals(UnservedTags.ABOUT);
    }

    private static boolean isAboutKeys(Finding finding) {
        return finding.about().equals(KeyChanges.ABOUT);
    }

    private static boolean isAboutSubscription(Finding finding) {
        return finding.about().equals(SubscriptionHealth.ABOUT);
    }

    private void show(Finding finding) {
        String passed = isAboutSubscription(finding) || isAboutKeys(finding) || isAboutTags(finding) ? "note" : "ok";
        if (finding.why() != null) passed = "note";
        String verdict = finding.isFine() ? passed : "FAIL";

        output().line(
                        (finding.isFine() ? Style.SUCCESS : Style.ERROR).of(String.format("%-5s", verdict)),
                        Style.PLAIN.of(String.format(" %-10s %s", finding.about(), finding.found())));
        if (finding.why() != null) output().line("        why: " + finding.why());
        String whatToTry = invocation().adviceRenderer().renderIfAny(finding.whatToTry());
        if (whatToTry != null) output().line("        try: " + whatToTry);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("about", finding.about());
        fields.put("ok", finding.isFine());
        fields.put("found", finding.found());
        fields.put("why", finding.why());
        fields.put("try", whatToTry);
        output().event("finding", fields);
    }
}
