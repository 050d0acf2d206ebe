package dev.fileswarm.agent.fleet.serving.state;

/**
 * How a run of a check or a server has failed.
 *
 * @param what words that follow "the check" or "the server"
 * @param output the end of its output; may be empty
 * @param isMistyped whether the shell could not run the command, so that waiting will not help
 */
public record Failure(String what, String output, boolean isMistyped) {
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int KILLED = 128 + 9;

    public static Failure of(String what, String output) {
        return new Failure(what, output, /* isMistyped= */ false);
    }

    public static Failure ofExit(int status, String output) {
        String hint = switch (status) {
            case 0 -> " (it must stay in the foreground)";
            case NOT_EXECUTABLE -> " (its command is not executable; try chmod +x)";
            case NOT_FOUND -> " (its command was not found; check the spelling and PATH)";
            case KILLED -> " (killed, possibly for lack of memory)";
            default -> "";
        };
        return new Failure(
                "exited with status " + status + hint, output, status == NOT_EXECUTABLE || status == NOT_FOUND);
    }

    public String text() {
        return output.isEmpty() ? what : what + ": " + output;
    }
}
