package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** nginx with the configuration of the {@link ServingGuide}. */
record Nginx(int port, Running process) implements AutoCloseable {
    static Nginx start(Path folder, List<Integer> serverPorts) throws IOException {
        Path program = ServingTools.require("nginx").resolve("sbin/nginx");
        int port = FixedPorts.next();
        Files.writeString(
                folder.resolve("nginx.conf"), """
                daemon off;
                user nobody nogroup;
                pid nginx.pid;
                error_log stderr notice;
                events {}
                http {
                    access_log off;
                    client_body_temp_path temp;
                    proxy_temp_path temp;
                    fastcgi_temp_path temp;
                    scgi_temp_path temp;
                    uwsgi_temp_path temp;
                    %s
                }
                """.formatted(ServingGuide.nginxConfiguration(port, serverPorts)));
        ProcessBuilder builder =
                new ProcessBuilder(program.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr");
        Running process = new Running(builder.redirectErrorStream(true).start(), "nginx");
        process.await("start worker process");
        return new Nginx(port, process);
    }

    @Override
    public void close() {
        process.close();
    }
}
