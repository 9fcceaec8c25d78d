package dev.faultline.standin;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Tells a script that needs what jedis-mock lacks from one that would also fail on Redis. */
final class LuaGaps {
  /** The script needs a global variable that Redis has, or a command that it may have. */
  private static final Pattern NAMED_IN_ERROR =
      Pattern.compile(
          "nonexistent global variable '(?:struct|cmsgpack|bit|gcinfo)'"
              + "|Unknown command called from script");

  /** The fields of libraries that only Redis and its Lua 5.1 have. An error does not name them. */
  private static final Pattern FIELD =
      Pattern.compile(
          "\\b(?:redis\\.(?:setresp|set_repl|replicate_commands|acl_check_cmd|breakpoint|debug"
              + "|REPL_\\w+|REDIS_VERSION\\w*)|cjson\\.(?:null|(?:en|de)code_\\w+)"
              + "|table\\.(?:getn|maxn|foreachi?)|math\\.(?:mod|log10)|string\\.gfind)\\b");

  private LuaGaps() {}

  /** Returns what a script that has failed with this error lacked, if anything. */
  static Optional<String> find(String script, String error) {
    return first(NAMED_IN_ERROR, error)
        .or(() ->
            first(FIELD, script)
                .filter(any -> error.contains("nil"))
                .map(field -> field + " is missing"));
  }

  private static Optional<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(MatchResult::group);
  }
}
