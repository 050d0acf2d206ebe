<?xml version="1.0" encoding="UTF-8"?>
<!-- For a daemon: everything worth knowing, in the file -Dfileswarm.log.file names; ten files of 5 MB at most. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${fileswarm.log.file:-fileswarm.log}</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
            <fileNamePattern>${fileswarm.log.file:-fileswarm.log}.%i</fileNamePattern>
            <minIndex>1</minIndex>
            <maxIndex>9</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
            <maxFileSize>5MB</maxFileSize>
        </triggeringPolicy>
        <encoder>
            <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level [%thread] %logger{0}: %msg%n</pattern>
        </encoder>
    </appender>
    <logger name="dev.fileswarm" level="${fileswarm.log.level:-INFO}"/>
    <!-- The AWS SDK may quote credentials. -->
    <logger name="software.amazon" level="OFF"/>
    <root level="WARN">
        <appender-ref ref="FILE"/>
    </root>
</configuration>
