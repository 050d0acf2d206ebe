package dev.fileswarm.agent.platform.win32;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Records the calls to Windows, with the bytes of their memory. A function without an answer returns zero. */
public final class StandInDlls implements Dlls {
    private static final int ERROR_DISK_FULL = 112;

    private final List<String> calls = new ArrayList<>();
    private final Map<String, ToLongFunction<List<Object>>> answers = new HashMap<>();

    public void answer(String function, ToLongFunction<List<Object>> answer) {
        answers.put(function, answer);
    }

    public List<String> calls() {
        return List.copyOf(calls);
    }

    @Override
    public Result call(String function, Object... arguments) {
        calls.add(function + Arrays.stream(arguments).map(StandInDlls::describe).toList());
        return new Result(answers.getOrDefault(function, _ -> 0).applyAsLong(List.of(arguments)), ERROR_DISK_FULL);
    }

    private static String describe(Object argument) {
        return argument instanceof MemorySegment memory
                ? "<" + HexFormat.of().formatHex(memory.toArray(ValueLayout.JAVA_BYTE)) + ">"
                : argument.toString();
    }
}
