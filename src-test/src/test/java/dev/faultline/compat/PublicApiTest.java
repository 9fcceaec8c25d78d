package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Code that was written or compiled against the release still compiles and links. */
public class PublicApiTest {
  @Test
  @DisplayName("no public type or member of the release is gone or incompatibly changed")
  void releaseIsStillOffered() {
    Map<String, Set<String>> released = released();
    assertThat(released.keySet().stream().filter(name -> !name.contains("$"))).hasSize(874);

    List<String> broken = new ArrayList<>();
    released.forEach((name, lines) -> {
      try {
        Signatures.incompatibilities(lines, Signatures.load(name))
            .forEach(problem -> broken.add(name + ": " + problem));
      } catch (ClassNotFoundException e) {
        broken.add(name + ": removed");
      }
    });
    assertThat(broken).withFailMessage(() -> String.join("\n", broken)).isEmpty();
  }

  private static Map<String, Set<String>> released() {
    Map<String, Set<String>> types = new TreeMap<>();
    Set<String> members = new TreeSet<>();
    for (String line : Release.lines(Release.FOLDER.resolve("release-api.txt"))) {
      if (line.startsWith(" ")) {
        members.add(line.strip());
      } else {
        members = new TreeSet<>();
        types.put(line, members);
      }
    }
    return types;
  }

  public interface Original {
    List<String> names();
  }

  public interface WithDefault extends Original {
    default void added() {}
  }

  public interface WithAbstract extends Original {
    void added();
  }

  public interface Retyped {
    List<Integer> names();
  }

  interface Hidden extends Original {}

  public record Narrow(int first) {}

  public record Wide(int first, int second) {}

  public static class Open {}

  public static final class Closed {}

  private static List<String> change(Class<?> from, Class<?> to) {
    return Signatures.incompatibilities(Signatures.of(from), to);
  }

  @Test
  void additionsAndMovesToASupertypeAreCompatible() {
    assertThat(change(Original.class, WithDefault.class)).isEmpty();
  }

  @Test
  void incompatibleChangesAreFound() {
    assertThat(change(Original.class, WithAbstract.class))
        .containsExactly("newly requires added()");
    assertThat(change(Original.class, Retyped.class))
        .containsExactly("removed or changed: names(): List<String>");
    assertThat(change(Original.class, Hidden.class)).containsExactly("no longer public");
    assertThat(change(Narrow.class, Wide.class)).containsExactly("removed or changed: new(int)");
    assertThat(change(Open.class, Closed.class)).containsExactly("removed or changed: extensible");
  }
}
