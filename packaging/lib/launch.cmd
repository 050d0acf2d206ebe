@echo off
rem Finds a Java 25, and starts the tracker or the agent. Both launchers for Windows call it with the first argument, and set:
rem
rem   FILESWARM_ARGUMENTS     all arguments, which WindowsArguments.java reads
rem   fileswarm_launcher      the launcher's own path
rem   fileswarm_package       the top folder of the package; empty in a checkout
rem   fileswarm_agent_jar, fileswarm_tracker_jar
rem
rem WindowsPrograms.java starts a background agent with the same options.

for %%w in (build package install unpack train) do if "%~1"=="%%w" goto needs_sh

set "fileswarm_java="
call :try "%FILESWARM_JAVA_HOME%"
if defined FILESWARM_JAVA_HOME if not defined fileswarm_java echo fileswarm: ignoring FILESWARM_JAVA_HOME: it is not a Java 25 1>&2
call :try "%JAVA_HOME%"
for %%j in (java.exe) do if not "%%~$PATH:j"=="" call :try "%%~$PATH:j\..\.."
for %%v in ("Eclipse Adoptium" Microsoft Java "Amazon Corretto" Zulu BellSoft) do call :search "%ProgramFiles%\%%~v"
call :search "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :search "%USERPROFILE%\.jdks"
if not defined fileswarm_java goto no_java
if "%~1"=="jdk" goto print_java

rem Hints repeat the command as it is typed.
set "fileswarm_called=%fileswarm_launcher%"
for %%c in (fileswarm.cmd) do if /i "%%~$PATH:c"=="%fileswarm_launcher%" set "fileswarm_called=fileswarm"

set "fileswarm_jvm=%~dp0jvm"
set fileswarm_options="@%fileswarm_jvm%\common.args" "@%fileswarm_jvm%\windows.args"
if defined fileswarm_package set fileswarm_options=%fileswarm_options% "-Dfileswarm.package=%fileswarm_package%"
if "%~1"=="tracker" goto tracker
if "%~1"=="store" goto tracker

"%fileswarm_java%\bin\java.exe" %fileswarm_options% "@%fileswarm_jvm%\transfer.args" "@%fileswarm_jvm%\serial-gc.args" "-Dfileswarm.launcher=%fileswarm_launcher%" "-Dfileswarm.called=%fileswarm_called%" "-Dfileswarm.jvmOptions=%fileswarm_jvm%" "-Dfileswarm.trackerJar=%fileswarm_tracker_jar%" %FILESWARM_JAVA_OPTS% -jar "%fileswarm_agent_jar%"
exit /b %errorlevel%

:tracker
"%fileswarm_java%\bin\java.exe" %fileswarm_options% "@%fileswarm_jvm%\tracker.args" %FILESWARM_JAVA_OPTS% -jar "%fileswarm_tracker_jar%"
exit /b %errorlevel%

:print_java
for %%j in ("%fileswarm_java%") do echo %%~j
exit /b 0

:search
if defined fileswarm_java exit /b 0
for /d %%d in ("%~1\*") do call :try "%%~d"
exit /b 0

rem Reads the release file, which is faster than asking a JVM.
:try
if defined fileswarm_java exit /b 0
if not exist "%~1\bin\java.exe" exit /b 0
if not exist "%~1\release" exit /b 0
for /f "usebackq tokens=1,2 delims==." %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" call :accept "%~f1" %%b
exit /b 0

rem The version's first number still has the quote before it.
:accept
set fileswarm_version=%2
if "%fileswarm_version:~1,2%"=="25" set "fileswarm_java=%~1"
exit /b 0

:no_java
echo fileswarm: no Java 25 found in FILESWARM_JAVA_HOME, JAVA_HOME, the PATH or Program Files. 1>&2
echo fileswarm: Install one: winget install EclipseAdoptium.Temurin.25.JRE 1>&2
echo fileswarm: or name its folder: set FILESWARM_JAVA_HOME=C:\path\to\jdk-25 1>&2
exit /b 1

:needs_sh
echo fileswarm: "%~1" is not available on Windows. In a checkout, build with: mvn package -DskipTests 1>&2
exit /b 2
