package dev.faultline.execution;

import java.nio.file.Path;

/** The {@code java} command of this JVM's installation, with which further JVMs start. */
public final class JavaExecutable {
  public static final String PATH =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private JavaExecutable() {}
}
