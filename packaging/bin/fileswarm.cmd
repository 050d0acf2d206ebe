@echo off
rem Starts the tracker or the agent of the Fileswarm package that this script is part of.
setlocal DisableDelayedExpansion
set FILESWARM_ARGUMENTS=%*
set "fileswarm_launcher=%~f0"
for %%d in ("%~dp0..") do set "fileswarm_package=%%~fd"
set "fileswarm_agent_jar=%fileswarm_package%\lib\agent\fileswarm-agent.jar"
set "fileswarm_tracker_jar=%fileswarm_package%\lib\tracker\fileswarm-tracker.jar"
call "%fileswarm_package%\lib\launch.cmd" "%~1"
exit /b %errorlevel%
