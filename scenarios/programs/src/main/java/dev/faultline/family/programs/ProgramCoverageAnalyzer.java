package dev.faultline.family.programs;

import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.program.rewrite.BasicBlock;
import dev.faultline.program.wire.OwnPackages;
import dev.faultline.scenario.ClassPathEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Compares the basic blocks that have run with those in the class files of the user's code. */
final class ProgramCoverageAnalyzer {
  private static final String CLASS = ".class";

  private final OwnPackages own;
  private final SortedMap<String, List<BasicBlock>> blocksOfClass = new TreeMap<>();

  private ProgramCoverageAnalyzer(OwnPackages own) {
    this.own = own;
  }

  /** Of several classes with one name, only the first on the class path counts. */
  static CodeCoverage analyze(List<String> classPath, OwnPackages own, List<Integer> covered) {
    ProgramCoverageAnalyzer analyzer = new ProgramCoverageAnalyzer(own);
    ClassPathEntries.withLibraries(classPath).forEach(analyzer::read);
    Set<Integer> ids = new HashSet<>(covered);
    return analyzer.coverage(block -> ids.contains(block.id()));
  }

  private void read(Path entry) {
    try {
      if (Files.isDirectory(entry)) {
        readFolder(entry);
      } else if (Files.isRegularFile(entry)) {
        try (FileSystem jar =
            FileSystems.newFileSystem(entry, Map.of("releaseVersion", "runtime"))) {
          readFolder(jar.getPath("/"));
        }
      }
    } catch (ZipException | ProviderNotFoundException ignored) {
      // The JVM also skips an entry that is no jar.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void readFolder(Path root) throws IOException {
    for (String name : own.names()) {
      Path folder = root.resolve(name.replace('.', '/'));
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.walk(folder, name.isEmpty() ? 1 : Integer.MAX_VALUE)) {
          for (Path file : files.filter(each -> each.toString().endsWith(CLASS)).toList()) {
            blocksOfClass.putIfAbsent(root.relativize(file).toString(), blocksOf(file));
          }
        }
      }
    }
  }

  private static List<BasicBlock> blocksOf(Path file) throws IOException {
    try {
      return BasicBlock.of(Files.readAllBytes(file));
    } catch (IllegalArgumentException | IndexOutOfBoundsException notAClassFile) {
      return List.of();
    }
  }

  /**
   * A class path has packages that belong to other programs and tests, so unused ones are left out.
   */
  private CodeCoverage coverage(Predicate<BasicBlock> hasRun) {
    Set<String> usedPackages =
        blocksOfClass.entrySet().stream()
            .filter(type -> type.getValue().stream().anyMatch(hasRun))
            .map(type -> packageOf(type.getKey()))
            .collect(Collectors.toSet());
    List<List<BasicBlock>> classes =
        blocksOfClass.entrySet().stream()
            .filter(type -> usedPackages.contains(packageOf(type.getKey())))
            .map(Map.Entry::getValue)
            .toList();
    List<BasicBlock> all = classes.stream().flatMap(List::stream).toList();
    List<BasicBlock> missed = all.stream().filter(hasRun.negate()).toList();
    List<List<BasicBlock>> catches =
        classes.stream().flatMap(blocks -> catchBlocks(blocks).stream()).toList();
    return new CodeCoverage(
        own.names(),
        all.size(),
        all.size() - missed.size(),
        catches.size(),
        catches.stream()
            .filter(copies -> copies.stream().noneMatch(hasRun))
            .map(List::getFirst)
            .sorted(Comparator.comparing(ProgramCoverageAnalyzer::isAboutInterrupts))
            .map(ProgramCoverageAnalyzer::describe)
            .toList(),
        missed.stream().filter(BasicBlock::isEntry).map(BasicBlock::frame).toList());
  }

  private static String packageOf(String file) {
    return file.substring(0, file.lastIndexOf('/') + 1);
  }

  /**
   * Returns each {@code catch} block of a class as its copies, because javac repeats a {@code
   * finally} block for each way of leaving it. Without line numbers, copies cannot be recognized.
   */
  private static Collection<List<BasicBlock>> catchBlocks(List<BasicBlock> ofClass) {
    return ofClass.stream()
        .filter(BasicBlock::isCatch)
        .collect(
            Collectors.groupingBy(
                block -> block.frame().contains(":") ? describe(block) : String.valueOf(block.id()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }

  private static String describe(BasicBlock handler) {
    return handler.frame() + " (" + String.join(" | ", handler.caught()) + ")";
  }

  /** No fault interrupts a thread, so such blocks say least about a campaign. */
  private static boolean isAboutInterrupts(BasicBlock block) {
    return block.caught().equals(List.of("InterruptedException"));
  }
}
