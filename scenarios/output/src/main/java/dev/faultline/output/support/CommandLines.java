package dev.faultline.output.support;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Functions of a command line that picocli has parsed. */
public final class CommandLines {
  private CommandLines() {}

  /** Returns the subcommand's mixin of a type, which may be part of another mixin. */
  public static <T> Optional<T> mixin(ParseResult parsed, Class<T> type) {
    return mixins(parsed.asCommandLineList().getLast().getCommandSpec(), type).findFirst();
  }

  private static <T> Stream<T> mixins(CommandSpec command, Class<T> type) {
    return type.isInstance(command.userObject())
        ? Stream.of(type.cast(command.userObject()))
        : command.mixins().values().stream().flatMap(each -> mixins(each, type));
  }

  /**
   * Returns arguments that can be parsed again. Their argument files have been expanded, so a
   * remaining {@code @} is literal.
   */
  public static String[] escaped(List<String> expanded) {
    return expanded.stream()
        .map(each -> each.startsWith("@") ? "@" + each : each)
        .toArray(String[]::new);
  }
}
