<?xml version="1.0" encoding="UTF-8"?>
<!--
  Quiet: warnings and worse, to stderr, so that stdout is the command's alone.
  -Dfileswarm.log.level=DEBUG says more; logback-file.xml (in -Dlogback.configurationFile) writes a daemon's file instead.
-->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder class="dev.fileswarm.agent.cli.output.LogLines"/>
    </appender>
    <logger name="dev.fileswarm" level="${fileswarm.log.level:-WARN}"/>
    <!-- The AWS SDK may quote credentials. -->
    <logger name="software.amazon" level="OFF"/>
    <root level="WARN">
        <appender-ref ref="STDERR"/>
    </root>
</configuration>
