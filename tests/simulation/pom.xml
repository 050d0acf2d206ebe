<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.fileswarm</groupId>
        <artifactId>fileswarm</artifactId>
        <version>0.11.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>simulation</artifactId>
    <name>Fileswarm rollout simulation</name>
    <description>Runs the state machines of the tracker and the agent against each other, with seeded faults.</description>

    <dependencies>
        <dependency>
            <groupId>dev.fileswarm</groupId>
            <artifactId>tracker-service</artifactId>
            <version>${project.version}</version>
            <classifier>classes</classifier>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.fileswarm</groupId>
            <artifactId>peer-agent</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- The compiler reads the annotations of the tracker's packages. -->
        <dependency>
            <groupId>org.springframework.modulith</groupId>
            <artifactId>spring-modulith-api</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
