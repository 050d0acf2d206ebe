package dev.fileswarm.load;

import java.util.Arrays;
import java.util.List;

/** The program's entry: a controller, one of its workers, a scenario, or who tidies up behind them. */
public final class LoadMain {
    private LoadMain() {}

    /** See benchmarks/load, which starts it. */
    public static void main(String[] arguments) throws Exception {
        String what = arguments.length == 0 ? "" : arguments[0];
        switch (what) {
            case "worker" -> Worker.main(Arrays.copyOfRange(arguments, 1, arguments.length));
            case "drop" -> StoreDatabase.drop(arguments[1], arguments[2]);
            case "rollout" ->
                new RolloutScenario(
                                Target.of(arguments[1]),
                                Integer.parseInt(arguments[2]),
                                Integer.parseInt(arguments[3]),
                                System.out)
                        .run();
            case "fleet" ->
                new GrowthScenario(Target.of(arguments[1]), Long.parseLong(arguments[2]), System.out)
                        .run(List.of(arguments[3].split(",")));
            default -> new Controller(Plan.of(arguments)).run();
        }
    }
}
