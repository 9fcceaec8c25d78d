package dev.faultline.program.system;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.node.Context;
import dev.faultline.program.net.NodeIpAddresses;
import dev.faultline.program.storage.FileVolume;
import dev.faultline.program.wire.FileChange;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ProcessSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the files of a node's process on the node's disk. */
final class NodeFileStore {
  private final SimulatedDisk disk;
  private final String name;
  private FileVolume volume;

  NodeFileStore(Context<?> context) {
    this.disk = device(context.disk());
    this.name = context.self().name();
    this.volume = disk.volume(name, FileVolume.class, FileVolume::new);
  }

  /** The sessions of a client share its machine's disk. */
  private static SimulatedDisk device(Disk disk) {
    return disk instanceof NamedDisk view ? device(view.disk()) : (SimulatedDisk) disk;
  }

  List<FileChange> open(ProcessSpec spec) {
    SortedMap<String, String> files = new TreeMap<>(spec.files());
    files.putIfAbsent("/etc/hosts", hosts(spec));
    return volume.open(files, spec.writebackNanos());
  }

  /** Netty resolves names without the JDK, and there is no DNS server. */
  private static String hosts(ProcessSpec spec) {
    return Stream.concat(spec.servers().stream(), Stream.of(spec.host()))
        .distinct()
        .map(host -> NodeIpAddresses.of(host).getHostAddress() + " " + host + "\n")
        .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
  }

  /** Empties the disk of a server that has no process. */
  void erase() {
    disk.wipe();
    volume = disk.volume(name, FileVolume.class, FileVolume::new);
  }

  void provision() {
    volume.provision();
  }

  /** Returns whether the init steps have completed on this disk. */
  boolean isProvisioned() {
    return volume.isProvisioned();
  }

  void write(FileChange change) {
    volume.write(change);
  }

  void sync(ProcessOutputAction.Sync request, Consumer<ProcessInputEvent.Synced> done) {
    FileVolume.Sync sync = volume.beginSync(request.inode());
    disk.sync(
        sync::succeed,
        () -> done.accept(new ProcessInputEvent.Synced(request.id(), true)),
        () -> {
          sync.fail();
          done.accept(new ProcessInputEvent.Synced(request.id(), false));
        });
  }

  boolean isFull() {
    return !disk.hasRoom();
  }

  boolean isBroken() {
    return disk.isBroken();
  }
}
