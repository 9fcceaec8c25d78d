package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

/** The types marked stable are pinned, and listed in the Javadoc. */
public class StableApiTest {
  private static final String PINNED_HEADER = "# The stable types and members. See README.md.\n";
  private static final Path OVERVIEW =
      Release.ROOT.resolve("src-test/config/javadoc-overview.html");
  private static final String LIST_START = "<!-- StableApiTest generates this list. -->\n<dl>\n";

  @Test
  void everyPackageIsInternalByDefault() {
    assertThat(DeclaredApi.stableTypes()).contains(Node.class).doesNotContain(Charts.class);
    assertThat(DeclaredApi.SOURCES.stream().map(name -> name.replaceFirst("\\.[^.]+$", "")))
        .filteredOn(name -> !DeclaredApi.isMarkedInternal(name))
        .as("packages without @API(status = INTERNAL) in their package-info.java")
        .isEmpty();
  }

  @Test
  void implementingAStableTypeNeedsNoInternalType() {
    assertThat(DeclaredApi.stableTypes())
        .allSatisfy(
            type -> assertThat(DeclaredApi.requiredInternalTypes(type)).as("%s", type).isEmpty());
  }

  @Test
  void theStableApiIsThePinnedOne() throws IOException {
    String current = PINNED_HEADER + ApiFile.of(DeclaredApi.stableTypes()).text();
    if (DeclaredApi.UPDATE) {
      Files.writeString(ApiFile.PINNED, current);
    }

    assertThat(ApiFile.read(ApiFile.PINNED).incompatibilities())
        .as("a break needs a gain for users, and an upgrade step in the changelog")
        .isEmpty();
    assertThat(ApiFile.PINNED).as(DeclaredApi.HOW_TO_UPDATE).hasContent(current);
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
  void aMemberThatNamesAnInternalTypeIsNotPinned() {
    assertThat(Signatures.of(Leaky.class))
        .filteredOn(line -> line.contains("): "))
        .containsExactly("nested(): compat.StableApiTest$Leaky$Nested", "stable(): node.Node<?>");
    assertThat(DeclaredApi.requiredInternalTypes(Leaky.class))
        .containsExactly(Leaky.Hidden.class.getName(), Charts.class.getName());
  }

  @Test
  void unmarkedPackagesAreFound() {
    assertThat(DeclaredApi.isMarkedInternal("dev.faultline.compat")).isFalse();
    assertThat(DeclaredApi.isMarkedInternal("dev.faultline.architecture.fixture.data")).isFalse();
  }

  @Test
  void brokenPromisesAreFound() {
    String name = Unmarked.class.getName();

    ApiFile pinned =
        new ApiFile(
            Map.of(name, Set.of("kind interface", "gone(): void"), "a.Gone", Set.of("kind class")));

    assertThat(pinned.incompatibilities())
        .containsExactlyInAnyOrder("a.Gone: removed", name + ": removed or changed: gone(): void");
  }
}
