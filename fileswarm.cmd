@echo off
rem Runs what Maven has built in this checkout. Packages have a launcher of their own, packaging\bin\fileswarm.cmd.
setlocal DisableDelayedExpansion
set FILESWARM_ARGUMENTS=%*
set "fileswarm_launcher=%~f0"
set "fileswarm_package="
set "fileswarm_agent_jar=%~dp0peer-agent\target\fileswarm-agent.jar"
set "fileswarm_tracker_jar=%~dp0tracker-service\target\fileswarm-tracker.jar"
if not exist "%fileswarm_agent_jar%" goto not_built
if not exist "%fileswarm_tracker_jar%" goto not_built
call "%~dp0packaging\lib\launch.cmd" "%~1"
exit /b %errorlevel%

:not_built
echo fileswarm: nothing is built yet. In the project folder, run: mvn package -DskipTests 1>&2
exit /b 1
