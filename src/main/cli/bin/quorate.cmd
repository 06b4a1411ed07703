@echo off
rem Starts the CLI on Windows with Java 25 or newer: the bundled runtime, JAVA_HOME, or java on the PATH, in that order.
rem Keep the JVM options in sync with the shell script "quorate".

rem kubectl-zk.cmd sets QUORATE_PROGRAM in the caller's environment. Remove it there, and keep a local copy.
set "QUORATE_PROGRAM=" & setlocal EnableExtensions DisableDelayedExpansion & set "_program=%QUORATE_PROGRAM%"
if not defined _program set "_program=quorate"
for %%d in ("%~dp0..") do set "_home=%%~fd"

set "_java=java"
if defined JAVA_HOME set "_java=%JAVA_HOME%\bin\java.exe"
if exist "%_home%\runtime\bin\java.exe" set "_java=%_home%\runtime\bin\java.exe"

rem The JVM may print warnings, and options from environment variables, before the line with its version.
set "_version="
for /f "tokens=2,3" %%a in ('call "%_java%" -version 2^>^&1') do if "%%a"=="version" set "_version=%%~b"
set "_found=unknown"
if not defined _version goto unsupported_java
for /f "delims=.-+" %%v in ("%_version%") do set "_found=%%v"
if %_found% LSS 25 goto unsupported_java

rem These commands load the whole data tree. Options may precede them.
set "_memory=-Xmx192m -XX:NewRatio=1"
:next_argument
for %%c in (backup restore recover import deleteall) do if "%~1"=="%%c" set "_memory=-XX:MaxRAMPercentage=60"
rem The arguments of shell may contain quotes, which would break these comparisons.
if "%~1"=="shell" goto start
shift /1
if not "%~1"=="" goto next_argument
:start

rem A batch file cannot detect redirected output, so quorate.screen is not set and the CLI always filters control characters.
"%_java%" -Djute.maxbuffer=1073741823 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow %_memory% -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.reflect.useNativeAccessorOnly=true "-Dquorate.program=%_program%" "-Dquorate.runbooks=%_home%\runbooks" -cp "%_home%\lib\*" dev.quorate.cli.Main %*
exit /b %ERRORLEVEL%

:unsupported_java
setlocal EnableDelayedExpansion
>&2 echo quorate needs Java 25 or newer, but the version of !_java! is !_found!. Set JAVA_HOME to a Java 25 installation.
exit /b 2
