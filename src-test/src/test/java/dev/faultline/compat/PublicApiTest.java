package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.faultline.node.Node;
import dev.faultline.values.Semantics;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Code that was written or compiled against a release still compiles and links. */
public class PublicApiTest {
  static List<Release> releases() {
    return Release.ALL;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releases")
  void nothingThatAReleasePromisedIsGoneOrIncompatiblyChanged(Release release) {
    ApiFile promised = ApiFile.of(release);
    assertThat(promised.types()).containsKey(Node.class.getName());

    List<String> broken = promised.incompatibilities();
    assertThat(broken).withFailMessage(() -> String.join("\n", broken)).isEmpty();
  }

  @Test
  void deprecatedTypesAndNoOthersAreInTheCompatSources() {
    Predicate<String> isDeprecated =
        name ->
            DeclaredApi.find(name)
                .filter(type -> type.isAnnotationPresent(Deprecated.class))
                .isPresent();

    assertThat(DeclaredApi.sources(DeclaredApi.MAIN)).filteredOn(isDeprecated).isEmpty();
    assertThat(DeclaredApi.sources(DeclaredApi.COMPAT)).isNotEmpty().allMatch(isDeprecated);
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

  @API(status = API.Status.STABLE)
  public sealed interface Shape {
    /** It keeps its old constructor and accessor, which is not enough for a record pattern. */
    record Square(int side, int angle) implements Shape {
      public Square(int side) {
        this(side, 0);
      }
    }

    enum Dot implements Shape {
      SMALL,
      LARGE
    }
  }

  /** Compares a type with an earlier version of it that did not have the line. */
  private static List<String> gain(Class<?> type, String line) {
    Set<String> earlier = new TreeSet<>(Signatures.of(type));
    assertThat(earlier.remove(line)).as("%s in %s", line, earlier).isTrue();
    return Signatures.incompatibilities(earlier, type);
  }

  @Test
  void aStableRecordGainsNoComponent() {
    assertThat(gain(Shape.Square.class, "component 02 angle"))
        .containsExactly("must not grow (see CONTRIBUTING.md): component 02 angle");
  }

  @Test
  void aStableSealedTypeGainsNoSubtype() {
    assertThat(gain(Shape.class, "permits compat.PublicApiTest$Shape$Dot"))
        .singleElement(STRING)
        .startsWith("must not grow");
  }

  @Test
  void aStableEnumGainsNoConstant() {
    assertThat(gain(Shape.Dot.class, "constant LARGE"))
        .singleElement(STRING)
        .startsWith("must not grow");
  }

  @Test
  void aStableTypeMayGainAMethod() {
    assertThat(gain(Shape.Square.class, "new(int)")).isEmpty();
  }

  @Test
  void semanticsAndInternalTypesMayGrow() {
    assertThat(gain(Semantics.class, "static V5: values.Semantics")).isEmpty();
    assertThat(Signatures.of(Semantics.class)).doesNotContain(Signatures.CLOSED);
    assertThat(Signatures.of(Wide.class)).doesNotContain(Signatures.CLOSED);
  }
}
