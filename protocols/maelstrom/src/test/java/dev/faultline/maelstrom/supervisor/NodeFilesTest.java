package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static dev.faultline.maelstrom.supervisor.ProcessRun.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class NodeFilesTest {
  @TempDir Path folder;

  @Test
  void aNodeSeesItsOwnWritesAndTheRealFilesStayAsTheyWere() throws IOException {
    Path log = Files.writeString(folder.resolve("node.log"), "real");
    ProcessRun program =
        python(
                """
                with open("node.log", "a") as log: log.write(" and more")
                print(open(os.path.abspath("node.log")).read())
                open("node.log", "w").close()
                print(os.path.getsize("node.log"), int(os.path.getmtime("node.log")))
                os.makedirs("data/wal")
                os.chdir("data")
                with open("wal/1.tmp", "w") as file: file.write("entry")
                os.rename("wal/1.tmp", "wal/1")
                print(os.getcwd(), os.listdir("wal"), open("../data/wal/1").read())
                os.remove("wal/1")
                print(os.listdir("wal"), os.path.getsize("../node.log"))
                """)
            .in(folder.toRealPath());

    List<String> first = program.run().printed();

    assertThat(first)
        .containsExactly(
            "real and more",
            "0 " + ProcessRun.EPOCH_SECONDS,
            folder.toRealPath().resolve("data") + " ['1'] entry",
            "[] 0");
    assertThat(program.run().printed()).isEqualTo(first);
    assertThat(folder.toFile().list()).containsExactly("node.log");
    assertThat(log).hasContent("real");
  }

  @Test
  void noCallChangesARealFile() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "real");
    Path read = Files.writeString(folder.resolve("read"), "real");
    Files.createSymbolicLink(folder.resolve("link"), file);
    Map<String, Object> before = Files.readAttributes(file, "unix:mode,lastModifiedTime,nlink");
    ProcessRun program =
        python(
                """
                for change in [
                    lambda: os.write(os.open("/dev/fd/%d" % os.open("file", 0), os.O_WRONLY), b"x"),
                    lambda: os.open("read", os.O_RDONLY | os.O_TRUNC),
                    lambda: os.rmdir("."),
                    lambda: os.symlink(os.path.abspath("file"), "other"),
                    lambda: os.link("file", "other"),
                    lambda: open("missing/file", "w"),
                    lambda: open("file", "x"),
                    lambda: os.mkdir("."),
                    lambda: os.chmod("file", 0),
                    lambda: os.utime("file", (0, 0)),
                    lambda: open("link", "w").close(),
                    lambda: os.truncate("file", 1),
                    lambda: os.write(os.open("file", os.O_WRONLY, dir_fd=os.open(".", 0)), b"x"),
                    lambda: os.rename("file", "moved"),
                    lambda: os.remove("file"),
                    lambda: os.remove("link"),
                ]:
                    try: change(); print(0)
                    except OSError as error: print(error.errno)
                """)
            .in(folder);

    assertThat(String.join(" ", program.run().printed()))
        .isEqualTo("0 0 30 1 0 2 17 17 0 0 0 0 0 0 2 0");
    assertThat(file).hasContent("real");
    assertThat(read).hasContent("real");
    assertThat(Files.readAttributes(file, "unix:mode,lastModifiedTime,nlink")).isEqualTo(before);
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("file", "link", "read");
  }

  @Test
  void aListingIsSortedAndHasTheNodesChangesButNotOurOutput() throws IOException {
    for (String name : List.of("c", "faultline-out", "a", "d")) {
      Files.createFile(folder.resolve(name));
    }
    ProcessRun program =
        python(
                """
                open("b", "w").close()
                os.remove("d")
                print(os.listdir("."), os.path.exists("d"), os.listdir("/proc"))
                os.mkdir("many")
                for i in range(300): open("many/%0200d" % i, "w").close()
                print(len(set(os.listdir("many"))))
                """)
            .in(folder);

    assertThat(program.run().printed()).containsExactly("['a', 'b', 'c'] False []", "300");
  }

  @Test
  void librariesThatLockAndLinkFilesWork() {
    ProcessRun program =
        python(
                """
                import _multiprocessing, shutil, sqlite3
                database = sqlite3.connect("node.db")
                print(database.execute("pragma journal_mode = wal").fetchone())
                database.execute("create table t (x)")
                shutil.copy2("node.db", "copy.db")
                print(_multiprocessing.SemLock(1, 1, 1, "/lock", True).acquire())
                """)
            .in(folder);

    assertThat(program.run().printed()).containsExactly("('wal',)", "True");
  }

  @Test
  void theStandardStreamsAreFoundUnderAnyDescriptorOrName() {
    ProcessRun.Result result =
        python(
                """
                os.writev(os.dup(1), [b"in ", b"parts\\r\\nand ", "\\u00e9".encode()[:1]])
                os.write(1, "\\u00e9\\n".encode()[1:])
                with open("/dev/stderr", "w") as log: log.write("by name\\n")
                print(len(input()))
                os.write(2, b"unfinished")
                """)
            .input(Duration.ofSeconds(1), "x".repeat(1_000_000))
            .run();

    assertThat(result.outputs())
        .extracting(ProcessRun.Timed::output)
        .containsExactly(
            new ProcessOutput.Stdout("in parts"),
            new ProcessOutput.Stdout("and é"),
            new ProcessOutput.Stderr("by name"),
            new ProcessOutput.Stdout("1000000"),
            new ProcessOutput.Stderr("unfinished"),
            ProcessRun.exited(0));
  }

  @Test
  void aListingHasEachEntryOnceWhileTheFolderChanges() {
    ProcessRun program =
        python(
                """
                for i in range(200): open("%0200d" % i, "w").close()
                for entry in os.scandir("."): os.remove(entry)
                for name in "yz": open(name, "w").close()
                for entry in os.scandir("."): open("copy of " + entry.name, "x").close()
                print(os.listdir("."))
                """)
            .in(folder);

    assertThat(program.run().printed()).containsExactly("['copy of y', 'copy of z', 'y', 'z']");
  }

  @Test
  void aFailedRemovalLeavesAFileAsItWas() throws IOException {
    Files.writeString(folder.resolve("a"), "real");
    Files.writeString(folder.resolve("b"), "real");
    ProcessRun program =
        python(
                """
                for name, base in ("a", None), ("b", os.open(".", 0)):
                    try: os.rmdir(name, dir_fd=base)
                    except NotADirectoryError: print(open(name).read())
                """)
            .in(folder);

    assertThat(program.run().printed()).containsExactly("real", "real");
  }

  @Test
  void closingAProcessDeletesItsFiles() {
    Path real = folder.resolve("log");
    Supplier<Long> copies =
        () ->
            Stream.of(new File(System.getProperty("java.io.tmpdir")).listFiles())
                .filter(root -> root.getName().startsWith("faultline-node-"))
                .filter(root -> new File(root, real.toString()).exists())
                .count();

    try (NodeProcess process =
        new PtraceLauncher().launch(shell("echo > '" + real + "'; read line").spec())) {
      process.handle(new ProcessRequest(0, 1, 1, Optional.empty()));
      assertThat(copies.get()).isOne();
    }

    assertThat(copies.get()).isZero();
  }
}
