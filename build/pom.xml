<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.fileswarm</groupId>
        <artifactId>fileswarm</artifactId>
        <version>0.11.0</version>
    </parent>
    <artifactId>fileswarm-build</artifactId>
    <packaging>pom</packaging>
    <name>Fileswarm build checks</name>
    <description>Checks or writes the format of every Java source file.</description>

    <dependencies>
        <dependency>
            <groupId>com.palantir.javaformat</groupId>
            <artifactId>palantir-java-format</artifactId>
        </dependency>
    </dependencies>

    <profiles>
        <!-- The programs of this folder run from source. They are compiled only to be checked, by the goal that makes no artifact. -->
        <profile>
            <id>lint</id>
            <activation>
                <property>
                    <name>lint</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>testCompile</goal>
                                </goals>
                                <configuration>
                                    <compileSourceRoots>
                                        <root>${project.basedir}</root>
                                    </compileSourceRoots>
                                    <testIncludes>
                                        <include>*.java</include>
                                        <include>lint/*.java</include>
                                    </testIncludes>
                                    <testCompilerArgument>${lint.main}</testCompilerArgument>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- -Dformat=check fails on a file that is not formatted, and -Dformat=write formats it. -->
        <profile>
            <id>format</id>
            <activation>
                <property>
                    <name>format</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>exec-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>format</id>
                                <phase>validate</phase>
                                <goals>
                                    <goal>exec</goal>
                                </goals>
                                <configuration>
                                    <!-- Run by the toolchain's JDK: the formatter parses with the compiler of the JDK that runs it. -->
                                    <executable>java</executable>
                                    <arguments>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                                        <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                                        <!-- The run is too short for C2 to pay off. -->
                                        <argument>-XX:TieredStopAtLevel=1</argument>
                                        <argument>-XX:+UseParallelGC</argument>
                                        <argument>-classpath</argument>
                                        <classpath />
                                        <argument>${project.basedir}/FormatSources.java</argument>
                                        <argument>${format}</argument>
                                        <argument>${project.basedir}/..</argument>
                                    </arguments>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
