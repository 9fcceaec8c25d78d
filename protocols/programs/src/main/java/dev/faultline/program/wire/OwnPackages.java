package dev.faultline.program.wire;

import java.util.List;

/**
 * The packages of the user's own code, each with those below it. The empty name stands for the
 * unnamed package alone.
 */
public record OwnPackages(List<String> names) {

  public boolean contain(String className) {
    for (String name : names) {
      if (name.isEmpty()
          ? className.indexOf('.') < 0
          : className.startsWith(name) && className.startsWith(".", name.length())) {
        return true;
      }
    }
    return false;
  }
}
