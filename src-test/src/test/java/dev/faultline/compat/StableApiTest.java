package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.node.Node;
import dev.faultline.reports.Charts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The types marked stable form a closed API, which is pinned and listed in the Javadoc. */
public class StableApiTest {
  private static final Path PINNED = Release.UNRELEASED.resolve(ApiFile.FILE);
  private static final String PINNED_HEADER =
      "# The stable types and members that no release has. See ../README.md.\n";
  private static final Path OVERVIEW =
      Release.ROOT.resolve("src-test/config/javadoc-overview.html");
  private static final String LIST_START = "<!-- StableApiTest generates this list. -->\n<dl>\n";

  /**
   * The one exception. The release's {@code Effect} and its records take the injector's {@code
   * Effects} in a method that only the injector calls, and that method cannot be removed.
   */
  private static final Set<String> INJECTOR_TYPES = Set.of("fault.Effects", "fault.Effects$Undo");

  @Test
  void everyPackageIsInternalByDefault() {
    assertThat(DeclaredApi.stableTypes()).contains(Node.class).doesNotContain(Charts.class);
    assertThat(DeclaredApi.SOURCES.stream().map(name -> name.replaceFirst("\\.[^.]+$", "")))
        .filteredOn(name -> !DeclaredApi.isMarkedInternal(name))
        .as("packages without @API(status = INTERNAL) in their package-info.java")
        .isEmpty();
  }

  @Test
  void stableSignaturesNameOnlyStableTypes() {
    Map<String, Set<String>> leaks = new TreeMap<>();
    for (Class<?> type : DeclaredApi.stableTypes()) {
      Set<String> exposed = DeclaredApi.exposedInternals(type);
      if (Effect.class.isAssignableFrom(type)) {
        exposed.removeAll(INJECTOR_TYPES);
      }
      leaks.put(type.getName(), exposed);
    }
    leaks.values().removeIf(Set::isEmpty);
    assertThat(leaks)
        .as("stable types that expose internal ones: mark the type STABLE or the member INTERNAL")
        .isEmpty();
  }

  @Test
  @DisplayName("what became stable since the release is pinned, and still offered")
  void additionsArePinned() throws IOException {
    ApiFile released = ApiFile.released();
    ApiFile promised = released.plus(ApiFile.read(PINNED));
    // Checked first, so that an update cannot accept an incompatible change.
    assertThat(promised.incompatibilities()).isEmpty();

    ApiFile current = ApiFile.of(DeclaredApi.stableTypes());
    if (DeclaredApi.UPDATE) {
      promised = promised.plus(current);
      Files.writeString(PINNED, PINNED_HEADER + promised.minus(released).text());
    }
    assertThat(current.minus(promised).text())
        .as("stable, but not pinned: " + DeclaredApi.HOW_TO_UPDATE)
        .isEmpty();
  }

  @Test
  void javadocOverviewListsTheStableTypes() throws IOException {
    String page = Files.readString(OVERVIEW);
    int start = page.indexOf(LIST_START) + LIST_START.length();
    String expected =
        page.substring(0, start) + stableList() + page.substring(page.indexOf("</dl>", start));
    if (DeclaredApi.UPDATE) {
      Files.writeString(OVERVIEW, expected);
    }
    assertThat(OVERVIEW).as(DeclaredApi.HOW_TO_UPDATE).hasContent(expected);
  }

  private static String stableList() {
    Map<String, String> links =
        DeclaredApi.stableTypes().stream()
            .filter(type -> type.getEnclosingClass() == null)
            .collect(
                Collectors.groupingBy(
                    Class::getPackageName,
                    TreeMap::new,
                    Collectors.mapping(
                        type -> "{@link " + type.getName() + "}", Collectors.joining(",\n  "))));
    StringBuilder list = new StringBuilder();
    links.forEach((name, types) -> list.append("<dt>" + name + "</dt>\n<dd>" + types + "</dd>\n"));
    return list.toString();
  }

  public interface Unmarked {}

  @API(status = API.Status.STABLE)
  public interface Leaky extends Unmarked {
    Node<?> stable();

    List<? extends Charts[]> inTypeArgument();

    Nested nested();

    Hidden markedInternal();

    @API(status = API.Status.INTERNAL)
    default void exempt(StableApiTest internal) {}

    interface Nested {}

    @API(status = API.Status.INTERNAL)
    interface Hidden {}
  }

  @Test
  void exposedInternalTypesAreFound() {
    assertThat(DeclaredApi.exposedInternals(Leaky.class))
        .containsExactly(
            "compat.StableApiTest$Leaky$Hidden", "compat.StableApiTest$Unmarked", "reports.Charts");
  }

  @Test
  void unmarkedPackagesAreFound() {
    assertThat(DeclaredApi.isMarkedInternal("dev.faultline.compat")).isFalse();
    assertThat(DeclaredApi.isMarkedInternal("dev.faultline.architecture.fixture.data")).isFalse();
  }

  @Test
  void unpinnedAndBrokenPromisesAreFound() {
    String name = Unmarked.class.getName();
    ApiFile current = ApiFile.of(List.of(Unmarked.class));
    ApiFile pinned =
        new ApiFile(
            Map.of(name, Set.of("kind interface", "gone(): void"), "a.Gone", Set.of("kind class")));

    assertThat(current.minus(pinned).text()).isEqualTo(name + "\n  extensible\n");
    assertThat(pinned.plus(current).incompatibilities())
        .containsExactly("a.Gone: removed", name + ": removed or changed: gone(): void");
  }
}
