package dev.faultline.program.storage;

import java.util.ArrayList;
import java.util.List;

/** Paths on a node, whose working directory is the root and which has no symbolic links. */
public final class PathNames {
  private PathNames() {}

  /** Returns the names from the root down. */
  public static List<String> split(String path) {
    List<String> names = new ArrayList<>();
    for (String name : path.split("/", -1)) {
      if (name.equals("..")) {
        if (!names.isEmpty()) {
          names.removeLast();
        }
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.add(name);
      }
    }
    return names;
  }

  public static String canonical(String path) {
    return "/" + String.join("/", split(path));
  }
}
