package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists folders: sorted, and with the node's own changes. */
final class DirectoryCalls {
  /**
   * Where Faultline writes by default. Python lists the folder of a script, so the output of one
   * run would move the objects of the next, and with them the order of their sets.
   */
  private static final String OUTPUT_FOLDER = "faultline-out";

  /** The size of {@code struct linux_dirent64} without its name. */
  private static final int HEADER_BYTES = 19;

  private static final int MAX_BYTES = 1 << 16;
  private static final byte DT_UNKNOWN = 0;

  private final PrivateFiles files;
  private final PathResolver paths;

  /** Each folder as it was when its listing began, so that a change repeats or skips no entry. */
  private final Map<Path, List<String>> listings = new HashMap<>();

  DirectoryCalls(PrivateFiles files, PathResolver paths) {
    this.files = files;
    this.paths = paths;
  }

  /** The offset of the descriptor is the index of the next entry. */
  SyscallResult getdents(Call call) {
    Path folder = paths.nameBehind(call, "fd/" + call.intArg(0));
    ByteBuffer entries = TraceeMemory.allocate(Math.clamp(call.intArg(2), 0, MAX_BYTES));
    call.process()
        .descriptors()
        .inspect(
            call.intArg(0),
            file -> {
              int first = (int) file.offset();
              return file.seek(fill(entries, listing(folder, first), first));
            });
    call.memory().write(call.arg(1), entries.flip());
    return SyscallResult.value(entries.limit());
  }

  private List<String> listing(Path folder, int offset) {
    if (offset == 0) {
      listings.remove(folder);
    }
    return listings.computeIfAbsent(folder, this::list);
  }

  private List<String> list(Path folder) {
    List<String> names = new ArrayList<>(List.of(".", ".."));
    if (!folder.equals(Path.of("/proc"))) {
      names.addAll(files.list(folder));
      names.remove(OUTPUT_FOLDER);
    }
    return names;
  }

  /** Returns the index of the first name that has not fitted. */
  private static int fill(ByteBuffer entries, List<String> names, int first) {
    int index = first;
    for (; index < names.size(); index++) {
      byte[] name = TraceeMemory.terminated(names.get(index));
      int length = Math.ceilDiv(HEADER_BYTES + name.length, Long.BYTES) * Long.BYTES;
      if (length > entries.remaining()) {
        break;
      }
      int end = entries.position() + length;
      entries.putLong(/* an inode, which must not be zero */ 1).putLong(index + 1L);
      entries.putShort((short) length).put(DT_UNKNOWN).put(name).position(end);
    }
    return index;
  }
}
