package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.util.List;
import java.util.Optional;

/** A program that prepares a server. It gets the server's class path, properties and files. */
public record InitStep(
    @About("The main class, which must return or exit with status 0.") Optional<String> main,
    @About("The arguments of the main method.") List<String> args,
    @About(
            "Whether only the first server that has this step runs it, once in a run, while the others wait.")
        boolean once) {

  @Defaults public static final InitStep DEFAULT = new InitStep(Optional.empty(), List.of(), false);
}
