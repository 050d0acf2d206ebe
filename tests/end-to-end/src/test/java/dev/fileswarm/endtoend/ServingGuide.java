package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The recipes of the guide "Serve a model", moved to ports of loopback. */
final class ServingGuide {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/serve-a-model.md");
    private static final String PORT = "8080";

    private ServingGuide() {}

    static String command(String program, int port) throws IOException {
        return find("--run '(" + program + " .*?)'")
                .replace("0.0.0.0", "127.0.0.1")
                .replace(PORT, String.valueOf(port));
    }

    static String startupCheck(int port) throws IOException {
        return find("--startup-check (http\\S+)").replace(PORT, String.valueOf(port));
    }

    static String checkScript(int port) throws IOException {
        return find("(#!/bin/sh\n.*?)```").replace(PORT, String.valueOf(port));
    }

    /** Runs the check's script as a client, and fails unless the answer is right. */
    static void ask(int port) throws IOException, InterruptedException {
        String seconds = String.valueOf(Fileswarm.TIMEOUT.toSeconds());
        Process client = new ProcessBuilder("timeout", seconds, "sh", "-c", checkScript(port))
                .redirectErrorStream(true)
                .start();
        String output = client.inputReader().readAllAsString();
        if (client.waitFor() != 0) throw new AssertionError("no right answer on port " + port + ": " + output);
    }

    static String nginxConfiguration(int port, List<Integer> serverPorts) throws IOException {
        String text = find("```nginx\n(.*?)```").replaceFirst("listen \\d+", "listen 127.0.0.1:" + port);
        return Pattern.compile("node(\\d):" + PORT)
                .matcher(text)
                .replaceAll(node -> "127.0.0.1:" + serverPorts.get(Integer.parseInt(node.group(1)) - 1));
    }

    private static String find(String pattern) throws IOException {
        Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(PAGE));
        if (!matcher.find()) throw new AssertionError(PAGE + " has nothing like /" + pattern + "/");
        return matcher.group(1);
    }
}
