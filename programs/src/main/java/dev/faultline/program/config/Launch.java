package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** How a JVM is started. Arguments, properties, variables and files are Mustache templates. */
public record Launch(
    @About("The main class; for clients, the class that implements ClientAdapter.")
        Optional<String> main,
    @About("The arguments of the main method.") List<String> args,
    @About("Jars and folders that precede --classpath; DIR/* stands for all jars in DIR.")
        List<String> classpath,
    @About("System properties.") SortedMap<String, String> properties,
    @About("Environment variables.") SortedMap<String, String> env,
    @About("The text of the files that the program finds, by path.")
        SortedMap<String, String> files) {

  @Defaults
  public static final Launch DEFAULT =
      new Launch(
          Optional.empty(),
          List.of(),
          List.of(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap());

  /** Returns this launch with the settings that it omits taken from another. */
  public Launch over(Launch base) {
    return new Launch(
        main.or(base::main),
        args.isEmpty() && main.isEmpty() ? base.args : args,
        classpath.isEmpty() ? base.classpath : classpath,
        merge(base.properties, properties),
        merge(base.env, env),
        merge(base.files, files));
  }

  private static SortedMap<String, String> merge(
      SortedMap<String, String> base, SortedMap<String, String> own) {
    SortedMap<String, String> merged = new TreeMap<>(base);
    merged.putAll(own);
    return merged;
  }
}
