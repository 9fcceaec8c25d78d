package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** How a JVM is started. Arguments, properties, variables and files are Mustache templates. */
public record JvmLaunchConfig(
    @About("The main class; for clients, the class that implements ClientAdapter.")
        Optional<String> main,
    @About("The arguments of the main method.") List<String> args,
    @About("Jars and folders that precede --classpath; DIR/* stands for all jars in DIR.")
        List<Path> classpath,
    @About("System properties.") SortedMap<String, String> properties,
    @About("Environment variables.") SortedMap<String, String> env,
    @About("The text of the files that the program finds, by path.")
        SortedMap<String, String> files,
    @About("Files of this machine that the program finds unchanged, by their path on the node.")
        SortedMap<String, Path> copy) {

  @Defaults
  public static final JvmLaunchConfig DEFAULT =
      new JvmLaunchConfig(
          Optional.empty(),
          List.of(),
          List.of(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap());

  /** Returns this launch with the settings that it omits taken from another. */
  public JvmLaunchConfig over(JvmLaunchConfig base) {
    return new JvmLaunchConfig(
        main.or(base::main),
        args.isEmpty() && main.isEmpty() ? base.args : args,
        classpath.isEmpty() ? base.classpath : classpath,
        merge(base.properties, properties),
        merge(base.env, env),
        merge(without(base.files, copy.keySet()), files),
        merge(without(base.copy, files.keySet()), copy));
  }

  /** Returns this launch with the main class and the arguments of an init step. */
  JvmLaunchConfig running(InitStep step) {
    return new JvmLaunchConfig(step.main(), step.args(), classpath, properties, env, files, copy);
  }

  private static <V> SortedMap<String, V> merge(
      SortedMap<String, V> base, SortedMap<String, V> own) {
    SortedMap<String, V> merged = new TreeMap<>(base);
    merged.putAll(own);
    return merged;
  }

  private static <V> SortedMap<String, V> without(SortedMap<String, V> all, Set<String> keys) {
    SortedMap<String, V> rest = new TreeMap<>(all);
    rest.keySet().removeAll(keys);
    return rest;
  }
}
