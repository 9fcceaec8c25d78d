# Finds a JDK and starts Faultline. POSIX sh; sourced by bin/faultline of a release and by ./faultline
# of a checkout. It runs for every command, so it avoids subprocesses before `exec java`.

# Prints one line to stderr and ends with the exit code of an internal error.
faultline_fail() {
  printf 'faultline: %s\n' "$*" >&2
  exit 70
}

# Sets java_version ("25.0.1"), java_major ("25") and java_home of the JDK in $1, from its `release` file;
# runs its `java` only if that file is missing. Fails when $1 holds no runnable java.
faultline_read_version() {
  java_version=
  java_home=$1
  [ -x "$1/bin/java" ] || return 1
  if [ -r "$1/release" ]; then
    while IFS='=' read -r faultline_key faultline_value; do
      if [ "$faultline_key" = JAVA_VERSION ]; then
        faultline_value=${faultline_value#\"}
        java_version=${faultline_value%%\"*}
        break
      fi
    done <"$1/release"
  fi
  [ -n "$java_version" ] || faultline_ask "$1/bin/java" || return 1
  faultline_value=${java_version#1.} # 1.8.0 is 8
  java_major=${faultline_value%%[!0-9]*}
  [ -n "$java_major" ]
}

# Sets java_version and java_home by querying the program $1. It may be a wrapper
# that starts a JDK, like /usr/bin/java on macOS, which obeys JAVA_HOME and would recurse forever
# if JAVA_HOME were its own folder.
faultline_ask() {
  faultline_value=$(
    unset JAVA_HOME JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    exec "$1" -XshowSettings:properties -version 2>&1
  ) || return 1
  case $faultline_value in
    *java.home\ =\ *java.version\ =\ *) ;;
    *) return 1 ;;
  esac
  java_home=${faultline_value#*java.home = }
  java_home=${java_home%%"
"*}
  java_version=${faultline_value#*java.version = }
  java_version=${java_version%%"
"*}
  [ -x "$java_home/bin/java" ]
}

# Selects the JDK in $1 if it is new enough and (when $2 is "javac") can compile.
# Records a JDK that is too old, for the error message.
faultline_try() {
  faultline_read_version "$1" || return 1
  if [ "$java_major" -lt 21 ]; then
    case "$faultline_found" in
      *"($1)"*) ;;
      *) faultline_found="$faultline_found${faultline_found:+, }$java_version ($1)" ;;
    esac
    return 1
  fi
  if [ "$2" = javac ] && [ ! -x "$java_home/bin/javac" ]; then
    faultline_found="$faultline_found${faultline_found:+, }$java_version without javac ($1)"
    return 1
  fi
}

# Sets java_home, java_version and java_major, from JAVA_HOME, the PATH, or the newest in the usual
# folders. $1: "java", or "javac" when it has to compile.
faultline_find_java() {
  faultline_found=
  if [ -n "${JAVA_HOME:-}" ] && faultline_try "$JAVA_HOME" "$1"; then
    return
  fi
  faultline_path=$(command -v java 2>/dev/null || true)
  faultline_path=$(readlink -f "$faultline_path" 2>/dev/null || printf '%s' "$faultline_path")
  faultline_path=${faultline_path%/bin/java}
  if [ -r "$faultline_path/release" ] && faultline_try "$faultline_path" "$1"; then
    return
  fi
  faultline_best=0
  faultline_best_home=
  for faultline_home in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /usr/local/java/* /usr/local/openjdk-* \
    /opt/java/* /opt/jdk* /opt/*/jdk* "${HOME:-/}"/.sdkman/candidates/java/* "${HOME:-/}"/.jdks/* \
    "${HOME:-/}"/.asdf/installs/java/* "${HOME:-/}"/.local/share/mise/installs/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-/}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if faultline_try "$faultline_home" "$1" && [ "$java_major" -gt "$faultline_best" ]; then
      faultline_best=$java_major
      faultline_best_home=$faultline_home
    fi
  done
  # The last resort is to run `java` to get its version, which costs a JVM startup.
  if [ -z "$faultline_best_home" ] && [ -n "$faultline_path" ] && faultline_try "$faultline_path" "$1"; then
    return
  fi
  if [ -z "$faultline_best_home" ]; then
    faultline_fail "needs a JDK 21 or newer; found ${faultline_found:-none}." \
      "Install one, or set JAVA_HOME to it."
  fi
  faultline_try "$faultline_best_home" "$1"
}

# Sets faultline_cache_dir to where class caches may be written: beside the jars, else the user's cache.
faultline_find_cache_dir() {
  faultline_cache_dir=$1/cache
  if [ -d "$faultline_cache_dir" ] || mkdir -p "$faultline_cache_dir" 2>/dev/null; then
    if [ -w "$faultline_cache_dir" ]; then
      return
    fi
  fi
  faultline_cache_dir=${XDG_CACHE_HOME:-${HOME:-/nowhere}/.cache}/faultline/$(printf '%s' "$1" | cksum | tr ' ' '-')
  mkdir -p "$faultline_cache_dir" 2>/dev/null && [ -w "$faultline_cache_dir" ]
}

# Succeeds when file $1 is there and newer than every jar of $2.
faultline_cache_is_fresh() {
  [ -f "$1" ] || return 1
  for faultline_jar in "$2"/lib/*.jar; do
    [ "$1" -nt "$faultline_jar" ] || return 1
  done
}

# Sets faultline_boot_jar to the copy of picocli that belongs to the class cache $1 of the program in $2. The JVM
# ignores a cache of other jars, but would load another release of picocli, so the name has its version.
faultline_name_boot_jar() {
  faultline_boot_jar=$1
  for faultline_jar in "$2"/lib/picocli-*.jar; do
    faultline_boot_jar=$faultline_boot_jar-${faultline_jar##*/}
  done
}

# Writes the class cache $1. $2: further JVM options; then commands, separated by +.
faultline_record() {
  faultline_more_options=$2
  if [ "$java_major" -ge 25 ]; then
    faultline_output=-XX:AOTCacheOutput=$1
    # Adapters are machine code for this processor, and crash the JVM on another one (JDK-8388703). Container
    # images and shared folders take the cache to other machines.
    faultline_more_options="$faultline_more_options $faultline_diagnostic -XX:-AOTAdapterCaching"
  else
    faultline_output=-XX:ArchiveClassesAtExit=$1
  fi
  shift 2
  faultline_background_java $faultline_more_options "$faultline_output" \
    "-Xbootclasspath/a:$faultline_boot_jar" "-Dfaultline.library=$faultline_library" dev.faultline.cli.ClassCacheTrainer "$@"
}

# `nice`: the command that the user is waiting for goes first.
faultline_background_java() {
  nice "$java_home/bin/java" $faultline_options -cp "$faultline_dist/lib/faultline-cli.jar" "$@" </dev/null >/dev/null 2>&1
}

# Succeeds while another command makes the class cache $1. A lock older than ten minutes is stale.
faultline_is_training() {
  [ -d "$1.lock" ] && [ -z "$(find "$1.lock" -prune -mmin +10 2>/dev/null)" ]
}

# Makes the class caches of the program in $2, by running commands on a scenario of the library in $3:
#   $1                for commands that simulate; it is written last, and without it the others are not used
#   $1-short          for the other commands; it is smaller, and JDK 25 loads all classes of a cache at startup
#   $1-picocli-*.jar  picocli in a format that can be cached; the boot class path puts it before the original
faultline_train() {
  faultline_lock=$1.lock
  if [ -d "$faultline_lock" ] && ! faultline_is_training "$1"; then
    rm -rf "$faultline_lock"
  fi
  mkdir "$faultline_lock" 2>/dev/null || return 0
  : >"$faultline_lock/began"
  faultline_cache=$1
  faultline_dist=$2
  faultline_library=$3
  unset FAULTLINE_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS # the cache serves every command
  faultline_set_options run
  rm -f "$faultline_cache" "$faultline_cache-short" "$faultline_cache"-picocli-*.jar
  faultline_name_boot_jar "$faultline_cache" "$faultline_dist"
  if faultline_background_java dev.faultline.cli.ClassFileUpgrader "$faultline_lock/jar"; then
    mv -f "$faultline_lock/jar" "$faultline_boot_jar"
  fi
  set -- raft/minority-partition
  # With method profiles, the JVM would begin by compiling methods that a short command hardly calls.
  faultline_record "$faultline_lock/cache-short" "$faultline_diagnostic -XX:-AOTRecordTraining" \
    --help + show "$1" + validate "$1" &
  faultline_record "$faultline_lock/cache" '' \
    fuzz "$1" --set system.flaw=R04 --seeds 30..60 --stop-after 1 --shrink-runs 50 --no-likelihood --no-canary \
    --jobs 1 --out "$faultline_lock/out" + \
    run "$1" --out "$faultline_lock/out" || true
  wait
  for faultline_suffix in -short ''; do
    # A build may have replaced the jars in the meantime.
    if [ -s "$faultline_lock/cache$faultline_suffix" ] && faultline_cache_is_fresh "$faultline_lock/began" "$faultline_dist"; then
      mv -f "$faultline_lock/cache$faultline_suffix" "$faultline_cache$faultline_suffix"
    fi
  done
  rm -rf "$faultline_lock"
}

# Succeeds when the command $1 runs no simulation.
faultline_only_reads() {
  case $1 in
    '' | -* | validate | show | list | new | schema | generate-completion | help) ;;
    *) return 1 ;;
  esac
}

# Succeeds when the command line $@ only asks for help or for the version.
faultline_only_informs() {
  for faultline_word in "${1:---help}" "$@"; do
    case $faultline_word in
      -h | --help | -V | --version) return 0 ;;
    esac
  done
  [ "$1" = help ]
}

# Any release of the JVM may drop a diagnostic option, and would then refuse to start.
faultline_diagnostic='-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions'

# The method profiles in the cache hinder the C2 compiler: with them a campaign takes
# more than twice as long. The classes in the cache still help.
faultline_no_profiles="$faultline_diagnostic -XX:-AOTReplayTraining"

# Otherwise reflection generates classes for what it calls, which pays off only after many thousands of calls.
faultline_native_reflection=-Djdk.reflect.useNativeAccessorOnly

faultline_forget_profiles() {
  if [ "${java_major:-0}" -ge 25 ]; then
    faultline_options="$faultline_options $faultline_no_profiles"
  fi
}

# Lets `run` start a child JVM with the C2 compiler once it has read a long scenario. Not with the user's own
# JVM options, except for memory sizes: an agent or a debugger's port may work only once.
faultline_offer_long_run() {
  for faultline_word in ${FAULTLINE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}; do
    case $faultline_word in
      -Xmx* | -Xms* | -Xss* | -XX:MaxRAMPercentage=*) ;;
      *) return 0 ;;
    esac
  done
  faultline_options="$faultline_options -Dfaultline.longRunOptions=-XX:TieredStopAtLevel=4"
  for faultline_word in $faultline_no_profiles "$faultline_native_reflection=false"; do
    faultline_options="$faultline_options,$faultline_word"
  done
}

# Succeeds unless the arguments ask for a time limit or --watch, or --seeds has a number of five digits or more.
faultline_is_short() {
  case " $* " in
    *" --time "* | *" --time="* | *" --watch "*) return 1 ;;
  esac
  faultline_has_few_seeds '[0-9][0-9][0-9][0-9][0-9]' "$@"
}

# Succeeds unless the value of --seeds contains the pattern $1. Then the arguments.
faultline_has_few_seeds() {
  faultline_digits=$1
  shift
  faultline_value=
  for faultline_word; do
    case $faultline_value$faultline_word in
      --seeds=*$faultline_digits*) return 1 ;;
    esac
    faultline_value=
    [ "$faultline_word" != --seeds ] || faultline_value=--seeds=
  done
}

# Succeeds when the command line $@ is mostly about one failure: `shrink`, or `fuzz --stop-after` unless --seeds
# has a number of four digits or more. Either usually ends before the C2 compiler pays off, unless it is given more time.
faultline_shrinks_one_failure() {
  case ${FAULTLINE_JAVA_OPTS:-} in
    *-XX:TieredStopAtLevel=4*) return 1 ;; # the user knows that it takes long
  esac
  case " $* " in
    *" --shrink-time"* | *" --time "* | *" --time="* | *" --watch "*) return 1 ;;
    " shrink "*) return 0 ;;
    " fuzz "*"--stop-after"*) faultline_has_few_seeds '[0-9][0-9][0-9][0-9]' "$@" ;;
    *) return 1 ;;
  esac
}

# Succeeds when `check` may run long enough for the C2 compiler to pay off: its arguments name a large
# file, or set the bound of a search.
faultline_is_long_check() {
  for faultline_word; do
    case $faultline_word in
      --max-steps*) return 0 ;;
      *.gz) faultline_value=4000000 ;;
      *) faultline_value=50000000 ;;
    esac
    if [ -f "$faultline_word" ] && [ -r "$faultline_word" ] && [ $(wc -c <"$faultline_word") -gt $faultline_value ]; then
      return 0
    fi
  done
  return 1
}

# Succeeds when an argument names a scenario of the protocol `program`.
faultline_runs_programs() {
  for faultline_word; do
    if [ -f "$faultline_word" ] && grep -Eqs 'protocol: *program *([,}#]|$)' -- "$faultline_word"; then
      return 0
    fi
  done
  return 1
}

# Adapts the JVM to a campaign or to shrinking. $@: the command and its arguments.
faultline_tune_campaign() {
  # Seeds retain little. By default the young generation would grow to gigabytes, to save 1 % of the time.
  faultline_options="$faultline_options -XX:GCTimeRatio=9"
  # JIT compilation is much of the cost of a short campaign. With little inlining, and no speculation that the
  # next seed's settings refute, it takes a third less CPU time; the compiled code is a third slower.
  if [ "$1" != score ] && faultline_is_short "$@"; then
    faultline_options="$faultline_options -XX:+IgnoreUnrecognizedVMOptions -XX:InlineSmallCode=500 -XX:FreqInlineSize=60"
    faultline_options="$faultline_options -XX:MaxInlineLevel=6 -XX:PerMethodTrapLimit=0 -XX:PerBytecodeTrapLimit=0"
    faultline_options="$faultline_options $faultline_native_reflection=true"
    # Workers do most of the work of programs, so the C2 compiler would cost this JVM more than it saves.
    if faultline_runs_programs "$@"; then
      faultline_options="$faultline_options -XX:TieredStopAtLevel=1"
    fi
  fi
}

faultline_enlarge_heap() {
  case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
    *-XX:MaxRAMPercentage=*) ;; # the command line would override the user's choice
    *) faultline_options="$faultline_options -XX:MaxRAMPercentage=60" ;;
  esac
}

# Sets faultline_options for the command line $@, and for the training of the class cache. -Xlog:disable: a
# mismatched cache is silently ignored.
faultline_set_options() {
  faultline_options="-XX:-UsePerfData -Xlog:disable --enable-native-access=ALL-UNNAMED -Djava.awt.headless=true"
  faultline_options="$faultline_options -Dslf4j.internal.verbosity=ERROR" # libraries log to nobody
  case "${1:-}" in
    fuzz | merge | score | shrink | sweep)
      # Thousands of runs use every core, and produce much garbage.
      faultline_collector=-XX:+UseParallelGC
      if faultline_shrinks_one_failure "$@"; then
        faultline_options="$faultline_options -XX:TieredStopAtLevel=1"
      else
        faultline_forget_profiles
      fi
      # Runs without a history retain little. A young generation that grows to gigabytes would cost them a
      # fifth of their time, in pages that are touched for the first time. With less inlining the C2
      # compiler is done sooner, and leaves the cores to the runs.
      if [ "$1" = sweep ]; then
        faultline_options="$faultline_options -XX:GCTimeRatio=9"
        faultline_options="$faultline_options -XX:+IgnoreUnrecognizedVMOptions -XX:InlineSmallCode=1000 -XX:FreqInlineSize=120"
      else
        faultline_tune_campaign "$@"
      fi
      ;;
    explore)
      # A search keeps all states in a few large arrays, and may use most of the heap.
      faultline_collector=-XX:+UseParallelGC
      faultline_forget_profiles
      faultline_enlarge_heap
      ;;
    check)
      faultline_forget_profiles
      if faultline_is_long_check "$@"; then
        faultline_collector=-XX:+UseParallelGC
      else
        faultline_collector=-XX:+UseSerialGC
        faultline_options="$faultline_options -XX:TieredStopAtLevel=1"
      fi
      # The whole history stays in memory.
      faultline_enlarge_heap
      ;;
    *)
      # A single run uses one thread and needs fast startup. It usually ends before the C2 compiler
      # pays off, as do comparisons and the short trials of `tolerates`.
      faultline_collector=-XX:+UseSerialGC
      case "${FAULTLINE_JAVA_OPTS:-} $* " in
        *" --watch "*)
          faultline_forget_profiles
          # A run's recording lives until the run ends, so collecting garbage during it would only copy that.
          faultline_options="$faultline_options -Dfaultline.warmUp=true -XX:InitialRAMPercentage=8"
          ;;
        *-XX:TieredStopAtLevel=4*) faultline_forget_profiles ;; # the user knows that the run is long
        *) faultline_options="$faultline_options -XX:TieredStopAtLevel=1 $faultline_native_reflection=true" ;;
      esac
      if faultline_only_reads "${1:-}"; then
        # It ends before most compiled methods would be called again.
        faultline_options="$faultline_options -XX:CompileThresholdScaling=4"
      fi
      faultline_offer_long_run
      ;;
  esac
  case "${FAULTLINE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:+Use*GC*) ;; # the user's choice; a JVM takes only one
    *) faultline_options="$faultline_options $faultline_collector" ;;
  esac
}

# Lets the JVM read non-ASCII file names when the locale is plain C or is not installed, since the
# names are still UTF-8. $@: everything that may hold such names.
faultline_set_locale() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX) ;;
    *)
      case "$*" in
        *[![:print:][:space:]]*) [ "$(locale charmap 2>/dev/null)" = ANSI_X3.4-1968 ] || return 0 ;;
        *) return 0 ;;
      esac
      ;;
  esac
  export LC_ALL=C.UTF-8
}

# Succeeds when the class cache may be used. The JVM refuses to combine it with options for class
# data sharing, which may also be in an options file.
faultline_wants_cache() {
  [ -z "${FAULTLINE_NO_CACHE:-}" ] || return 1
  case " ${FAULTLINE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-Xshare:* | *-XX:AOT* | *SharedArchive* | *SharedClassListFile* | *DumpLoadedClassList* | *ArchiveClassesAtExit* | \
      *RecordDynamicDumpInfo* | *-XX:VMOptionsFile=* | *-XX:Flags=* | *[[:space:]]@*) return 1 ;;
  esac
}

# Ends with 70 if the user's options keep the JVM from starting; the JVM itself would end with 1, the code of a
# violation. $@: our options. An agent or a debugger's port may work only once, so these are not tried.
faultline_try_user_options() {
  case "${FAULTLINE_JAVA_OPTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-}${_JAVA_OPTIONS:-}" in
    '' | *-agentlib:* | *-agentpath:* | *-javaagent:* | *-Xrun*) return 0 ;;
  esac
  faultline_value=$("$java_home/bin/java" "$@" -version 2>&1) ||
    faultline_fail "the JVM does not start with these options:
$faultline_value"
}

# Replaces this shell with the program. $1: folder that holds lib/; $2: folder of the scenario library;
# $3: "now" to make the class cache before starting, "later" to make it in the background; $4: the command
# as the user typed it; then the user's arguments.
faultline_start() {
  faultline_dist=$1
  faultline_library=$2
  faultline_when=$3
  faultline_command=$4
  shift 4
  [ -n "${java_home:-}" ] || faultline_read_version "$faultline_dist/runtime" || faultline_find_java java
  faultline_set_options "$@"
  faultline_set_locale "$faultline_dist" "$PWD" "$@"

  faultline_cache_option=
  if faultline_wants_cache && faultline_find_cache_dir "$faultline_dist"; then
    faultline_cache=$faultline_cache_dir/classes-$java_version
    if ! faultline_cache_is_fresh "$faultline_cache" "$faultline_dist"; then
      if [ "$faultline_when" = now ]; then
        (faultline_train "$faultline_cache" "$faultline_dist" "$faultline_library")
      elif ! faultline_only_informs "$@" && ! faultline_is_training "$faultline_cache"; then
        printf 'faultline: writing a class cache of about 90 MB to %s in the background, once; this takes about a CPU minute and 1 GB of memory (FAULTLINE_NO_CACHE=1 skips it)\n' \
          "$faultline_cache_dir" >&2
        # A terminal that is closed meanwhile must not leave a half-made cache and its lock behind.
        (
          trap '' HUP
          faultline_train "$faultline_cache" "$faultline_dist" "$faultline_library"
        ) </dev/null >/dev/null 2>&1 &
      fi
    fi
    if faultline_cache_is_fresh "$faultline_cache" "$faultline_dist"; then
      faultline_name_boot_jar "$faultline_cache" "$faultline_dist"
      if faultline_only_reads "${1:-}" && [ -f "$faultline_cache-short" ]; then
        faultline_cache=$faultline_cache-short
      fi
      if [ "$java_major" -ge 25 ]; then
        faultline_cache_option=-XX:AOTCache=$faultline_cache
      else
        faultline_cache_option=-XX:SharedArchiveFile=$faultline_cache
      fi
    fi
  fi
  # Progress bars go to stderr; Java cannot detect whether that is a terminal.
  faultline_interactive=false
  if [ -t 2 ]; then
    faultline_interactive=true
  fi
  # FAULTLINE_JAVA_OPTS is split into words on purpose.
  faultline_try_user_options $faultline_options ${faultline_cache_option:+"$faultline_cache_option" "-Xbootclasspath/a:$faultline_boot_jar"} \
    ${FAULTLINE_JAVA_OPTS:-} -cp "$faultline_dist/lib/faultline-cli.jar"
  exec "$java_home/bin/java" $faultline_options \
    ${faultline_cache_option:+"$faultline_cache_option" "-Xbootclasspath/a:$faultline_boot_jar"} \
    ${FAULTLINE_JAVA_OPTS:-} "-Dfaultline.library=$faultline_library" "-Dfaultline.command=$faultline_command" \
    "-Dfaultline.interactive=$faultline_interactive" \
    -cp "$faultline_dist/lib/faultline-cli.jar" dev.faultline.cli.Main "$@"
}
