<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.fileswarm</groupId>
        <artifactId>fileswarm</artifactId>
        <version>0.11.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>end-to-end</artifactId>
    <name>Fileswarm end-to-end tests</name>
    <description>Runs the packaged tracker and agent together: in the tests' JVM, and through the launcher where the process matters.</description>

    <properties>
        <!-- The launcher under test. -->
        <launcher.executable>${project.basedir}/../../fileswarm</launcher.executable>
        <!-- The launcher command that runs before the first test. Training the start-up caches takes longer than it saves here. -->
        <launcher.preparation>unpack</launcher.preparation>
        <!-- The tests start JVMs that live for seconds. These options make each start cheaper. -->
        <launcher.jvm.options>-XX:CompilationMode=quick-only -XX:+UseSerialGC -XX:-UsePerfData ${test.startup.options}</launcher.jvm.options>
        <!-- Whether every command, agent and tracker goes through the launcher, instead of most running in the tests' JVM. -->
        <launcher.always>false</launcher.always>
        <test.compiler.options>@../../packaging/lib/jvm/transfer.args @../jvm.args ${test.startup.options}</test.compiler.options>
    </properties>

    <dependencies>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Drops what the trackers left on a given store. -->
        <dependency>
            <groupId>org.mongodb</groupId>
            <artifactId>mongodb-driver-sync</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-chrome-driver</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-support</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Only for its copy of axe.min.js. -->
        <dependency>
            <groupId>com.deque.html.axe-core</groupId>
            <artifactId>selenium</artifactId>
            <version>${axe-core.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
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
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>s3</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>url-connection-client</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/*Test.java</include>
                            </includes>
                            <systemPropertyVariables>
                                <fileswarm.launcher>${project.basedir}/../../fileswarm</fileswarm.launcher>
                                <fileswarm.executable>${launcher.executable}</fileswarm.executable>
                                <fileswarm.preparation>${launcher.preparation}</fileswarm.preparation>
                                <fileswarm.processes>${launcher.always}</fileswarm.processes>
                                <fileswarm.test.long>${test.long}</fileswarm.test.long>
                                <!-- Otherwise Tomcat sets this to the first tracker's folder, and each later tracker creates that folder again. -->
                                <catalina.home>${project.build.directory}</catalina.home>
                            </systemPropertyVariables>
                            <environmentVariables>
                                <FILESWARM_JAVA_OPTS>${launcher.jvm.options}</FILESWARM_JAVA_OPTS>
                                <FILESWARM_NO_BUILD>1</FILESWARM_NO_BUILD>
                                <FILESWARM_NO_TRAIN>1</FILESWARM_NO_TRAIN>
                                <FILESWARM_CACHE_DIR>${project.basedir}/../../target/cache</FILESWARM_CACHE_DIR>
                            </environmentVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <skip>true</skip>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Packages both programs before these tests start. With -Dprebuilt the tests use the jars of an earlier build. -->
        <profile>
            <id>build-programs</id>
            <activation>
                <property>
                    <name>!prebuilt</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>dev.fileswarm</groupId>
                    <artifactId>tracker-service</artifactId>
                    <version>${project.version}</version>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>dev.fileswarm</groupId>
                    <artifactId>peer-agent</artifactId>
                    <version>${project.version}</version>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <!-- -Dtest.package=FOLDER tests an unpacked package. The tests' own JVM is its runtime, and loads its jars. -->
        <profile>
            <id>package</id>
            <activation>
                <property>
                    <name>test.package</name>
                </property>
            </activation>
            <properties>
                <jvm>${test.package}/runtime/bin/java</jvm>
                <launcher.executable>${test.package}/bin/fileswarm</launcher.executable>
                <launcher.preparation>train</launcher.preparation>
                <launcher.jvm.options>-XX:CompilationMode=quick-only -XX:+UseSerialGC -XX:-AOTReplayTraining ${test.startup.options}</launcher.jvm.options>
            </properties>
        </profile>
        <!-- Runs the programs as users do: as processes, with start-up caches and the launcher's own JVM options. -->
        <profile>
            <id>long</id>
            <properties>
                <launcher.preparation>train</launcher.preparation>
                <launcher.jvm.options/>
                <launcher.always>true</launcher.always>
            </properties>
        </profile>
    </profiles>
</project>
