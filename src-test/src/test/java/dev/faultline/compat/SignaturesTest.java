package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link Signatures} finds the changes that break users' code, and no others. */
public class SignaturesTest {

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
