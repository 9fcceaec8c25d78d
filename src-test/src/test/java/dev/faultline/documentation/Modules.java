package dev.faultline.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The Maven modules of the checkout, as folders relative to it. */
public final class Modules {
  private static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  private Modules() {}

  /** All of them, parents included. */
  public static List<Path> all() throws IOException {
    return below(Path.of(""));
  }

  /** All but {@code src-test} with its example and guests. */
  public static List<Path> ofProduct() throws IOException {
    return all().stream().filter(module -> !module.startsWith("src-test")).toList();
  }

  /** Those of the product that every build includes: all but the module for Spark. */
  public static List<Path> ofDefaultBuild() throws IOException {
    return ofProduct().stream().filter(module -> !module.endsWith("spark")).toList();
  }

  private static List<Path> below(Path parent) throws IOException {
    String pom = Files.readString(ROOT.resolve(parent).resolve("pom.xml"));
    List<Path> modules = new ArrayList<>();
    for (MatchResult name : MODULE.matcher(pom).results().toList()) {
      modules.add(parent.resolve(name.group(1)));
      modules.addAll(below(parent.resolve(name.group(1))));
    }
    return modules;
  }
}
