package dev.faultline.compat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles users' code against this build. */
final class Javac {
  private Javac() {}

  /** Returns the compiler's messages if the sources below a folder do not compile, or else "". */
  static String errors(Path sources, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<String> options =
        List.of(
            "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
    StringWriter messages = new StringWriter();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      var files = manager.getJavaFileObjectsFromPaths(DeclaredApi.files(sources, ".java"));
      boolean compiled = compiler.getTask(messages, manager, null, options, null, files).call();
      return compiled ? "" : messages.toString();
    }
  }
}
