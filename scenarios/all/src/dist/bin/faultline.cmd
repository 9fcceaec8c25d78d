@echo off
rem Starts Faultline from an unpacked release. It uses the release's own runtime, or else a JDK 21 or newer.
rem Avoid parenthesized blocks: a path such as C:\Program Files (x86) would close them.
setlocal
for %%I in ("%~dp0..") do set "FAULTLINE_HOME=%%~fI"
set "FAULTLINE_JAVA=java"
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\java.exe" set "FAULTLINE_JAVA=%JAVA_HOME%\bin\java.exe"
if exist "%FAULTLINE_HOME%\runtime\bin\java.exe" set "FAULTLINE_JAVA=%FAULTLINE_HOME%\runtime\bin\java.exe"

set "FAULTLINE_VERSION="
for /f "tokens=3" %%V in ('call "%FAULTLINE_JAVA%" -version 2^>^&1 ^| findstr /c:" version "') do if not defined FAULTLINE_VERSION set "FAULTLINE_VERSION=%%~V"
if not defined FAULTLINE_VERSION goto none
for /f "tokens=1 delims=.-+" %%M in ("%FAULTLINE_VERSION%") do set "FAULTLINE_MAJOR=%%M"
if %FAULTLINE_MAJOR% LSS 21 goto old

rem A single run needs fast startup; thousands of runs need every core and both compilers.
set "FAULTLINE_COMPILER=-XX:TieredStopAtLevel=1 -Djdk.reflect.useNativeAccessorOnly=true"
set "FAULTLINE_COLLECTOR=-XX:+UseSerialGC"
for %%C in (explore fuzz merge score shrink sweep) do if /i "%~1"=="%%C" set "FAULTLINE_COMPILER="
if /i "%~1"=="check" set "FAULTLINE_COMPILER="
if not defined FAULTLINE_COMPILER set "FAULTLINE_COLLECTOR=-XX:+UseParallelGC"
rem Prefer the user's garbage collector; a JVM accepts only one.
for %%O in (FAULTLINE_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set %%O 2>nul | findstr /r /c:"-XX:+Use.*GC" >nul && set "FAULTLINE_COLLECTOR="

rem The JVM makes the class archive at the first exit, and again when the jars change.
set "FAULTLINE_ARCHIVE="
if defined FAULTLINE_NO_CACHE goto start
if not defined LOCALAPPDATA goto start
if not exist "%LOCALAPPDATA%\faultline" mkdir "%LOCALAPPDATA%\faultline" 2>nul
set FAULTLINE_ARCHIVE=-XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=%LOCALAPPDATA%\faultline\classes-%FAULTLINE_VERSION%.jsa"

:start
rem A JVM that does not start ends with 1, the code of a violation.
if not defined FAULTLINE_JAVA_OPTS goto run
rem An agent or a debugger may start only once.
set FAULTLINE_JAVA_OPTS | findstr "agent Xrun" >nul && goto run
"%FAULTLINE_JAVA%" %FAULTLINE_JAVA_OPTS% -version >nul 2>&1 || goto refused

:run
"%FAULTLINE_JAVA%" %FAULTLINE_COLLECTOR% %FAULTLINE_COMPILER% -XX:-UsePerfData -Xlog:disable %FAULTLINE_ARCHIVE% ^
  --enable-native-access=ALL-UNNAMED -Djava.awt.headless=true -Dslf4j.internal.verbosity=ERROR %FAULTLINE_JAVA_OPTS% ^
  "-Dfaultline.library=%FAULTLINE_HOME%\library" "-Dfaultline.command=faultline" ^
  -cp "%FAULTLINE_HOME%\lib\faultline-cli.jar" dev.faultline.cli.Main %*
exit /b %ERRORLEVEL%

:none
echo faultline: needs a JDK 21 or newer; found none. Install one, or set JAVA_HOME to it. 1>&2
exit /b 70

:refused
echo faultline: the JVM does not start with FAULTLINE_JAVA_OPTS. 1>&2
exit /b 70

:old
echo faultline: needs a JDK 21 or newer; found %FAULTLINE_VERSION% ("%FAULTLINE_JAVA%"). Install one, or set JAVA_HOME to it. 1>&2
exit /b 70
