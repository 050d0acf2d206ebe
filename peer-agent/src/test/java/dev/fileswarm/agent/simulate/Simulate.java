package dev.fileswarm.agent.simulate;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Simulates swarms and prints what came of them, a line each; {@code benchmarks/simulate} runs it. */
final class Simulate {
    private static final long MAX_SECONDS = 1_000;

    private static final String NUMBER = "([1-9]\\d{0,5})";
    private static final Pattern OWN = Pattern.compile("%1$sx%1$s(?:@%1$s/%1$s)?".formatted(NUMBER));
    private static final Pattern SEEDS = Pattern.compile("seeds=" + NUMBER);
    private static final Map<String, Supplier<Scenario>> SETS = new LinkedHashMap<>();

    static {
        SETS.put("8", () -> Scenario.of(8, 256));
        SETS.put("8small", () -> Scenario.of(8, 64));
        SETS.put("16", () -> Scenario.of(16, 64).rates(40, 80));
        SETS.put("30", Simulate::thirty);
        SETS.put("churn", () -> thirty().churn(0.1).titled("30 peers, 10 % churn"));
        SETS.put("crowd", () -> thirty().arriveWithin(5_000).titled("30 peers within 5 s"));
        SETS.put("slow", () -> thirty().slow(0.7, 0.25).titled("30 peers, 70 % slow"));
        SETS.put("liars", () -> thirty().hostile(3, 0).titled("30 peers, 3 more lie"));
        SETS.put("stallers", () -> thirty().hostile(0, 3).titled("30 peers, 3 more stall"));
        SETS.put("100", () -> Scenario.of(100, 256).coarse(5, 1));
        SETS.put("300", () -> Scenario.of(300, 256).coarse(20, 1));
        SETS.put("1000", () -> Scenario.of(1_000, 1_024).coarse(20, 4));
        SETS.put("10000", () -> Scenario.of(10_000, 1_024).chunks(1 << 20).coarse(50, 4));
        SETS.put("patch", () -> patchFor(12));
        SETS.put("patch50", () -> patchFor(50));
        putWithVariants("offices", Simulate::offices);
        putWithVariants("zones", Simulate::zones);
        SETS.put("3sites", () -> Scenario.of(60, 128).sites(3, 16).coarse(20, 1).titled("3 sites of 20"));
        SETS.put(
                "10sites",
                () -> Scenario.of(1_000, 32).sites(10, 16).coarse(50, 1).titled("10 sites of 100"));
    }

    private static void putWithVariants(String name, Supplier<Scenario> base) {
        SETS.put(name, base);
        SETS.put(name + "-unnamed", () -> base.get().withoutSiteNames());
        SETS.put(name + "-inside", () -> base.get().seedInFirstSite());
        for (Scenario.Fault fault : Scenario.Fault.values())
            SETS.put(
                    name + "-" + fault.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    () -> base.get().fault(fault, 1));
    }

    /** Three sites of four machines, whose lines are the limit. */
    static Scenario offices() {
        return Scenario.of(12, 128).rates(200, 200).sites(3, 16).coarse(8, 1).titled("offices");
    }

    /** Three sites of four machines, whose own uplinks are the limit. */
    static Scenario zones() {
        return Scenario.of(12, 128).rates(16, 32).sites(3, 1_000).coarse(8, 1).titled("zones");
    }

    /** The patch of a fine-tune. */
    static Scenario patchFor(int peers) {
        return Scenario.of(peers, 70).rates(20, 40).coarse(20, 1).asPatch();
    }

    private Simulate() {}

    private static Scenario thirty() {
        return Scenario.of(30, 64).coarse(5, 1);
    }

    /** The one of that name, or so many peers and MiB and their rates in Mbit/s, as in {@code 50x64} or {@code 50x64@10/20}. */
    private static Scenario scenario(String name) {
        if (SETS.containsKey(name)) return SETS.get(name).get();
        Matcher parts = OWN.matcher(name);
        if (!parts.matches())
            throw new IllegalArgumentException(name + " is none of " + SETS.keySet()
                    + ", nor PEERSxMIB[@UP/DOWN], seeds=N or curve; numbers begin at 1");
        Scenario scenario = Scenario.of(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)))
                .coarse(5, 1);
        if (parts.group(3) == null) return scenario;
        return scenario.rates(Integer.parseInt(parts.group(3)), Integer.parseInt(parts.group(4)))
                .titled(name);
    }

    /**
     * @param arguments the names of scenarios, {@code seeds=N} for seeds 1 to N of each, and {@code curve} to see how each goes
     */
    public static void main(String[] arguments) {
        ((Logger) LoggerFactory.getLogger("dev.fileswarm")).setLevel(Level.ERROR);
        List<Scenario> scenarios;
        try {
            scenarios = scenarios(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println("simulate: " + e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println(Result.HEADING);
        for (Scenario scenario : scenarios) System.out.println(Simulation.run(scenario, MAX_SECONDS));
    }

    private static List<Scenario> scenarios(List<String> arguments) {
        List<String> names = new ArrayList<>();
        int seeds = 1;
        for (String argument : arguments) {
            Matcher count = SEEDS.matcher(argument);
            if (count.matches()) seeds = Integer.parseInt(count.group(1));
            else if (!argument.equals("curve")) names.add(argument);
        }
        if (names.isEmpty()) SETS.keySet().stream().limit(9).forEach(names::add);
        List<Scenario> scenarios = new ArrayList<>();
        for (String name : names) {
            for (int seed = 1; seed <= seeds; seed++) {
                scenarios.add(scenario(name).seed(seed).curve(arguments.contains("curve")));
            }
        }
        return scenarios;
    }
}
