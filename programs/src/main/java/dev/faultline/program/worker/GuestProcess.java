package dev.faultline.program.worker;

import dev.faultline.program.bridge.Hooks;
import dev.faultline.program.bridge.Vm;
import dev.faultline.program.fs.AttributeCalls;
import dev.faultline.program.fs.ChannelCalls;
import dev.faultline.program.fs.FileCalls;
import dev.faultline.program.fs.FileSystem;
import dev.faultline.program.fs.MappingCalls;
import dev.faultline.program.fs.PathCalls;
import dev.faultline.program.fs.StreamCalls;
import dev.faultline.program.io.DescriptorCalls;
import dev.faultline.program.io.PollCalls;
import dev.faultline.program.io.StandardStreams;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.loader.ClassInitializer;
import dev.faultline.program.loader.ClassPath;
import dev.faultline.program.loader.GuestClassLoader;
import dev.faultline.program.loader.LoaderCalls;
import dev.faultline.program.net.NameCalls;
import dev.faultline.program.net.SocketCalls;
import dev.faultline.program.net.TcpStack;
import dev.faultline.program.runtime.EnvironmentCalls;
import dev.faultline.program.runtime.Lifecycle;
import dev.faultline.program.runtime.ManagementCalls;
import dev.faultline.program.runtime.MemoryCalls;
import dev.faultline.program.runtime.RandomCalls;
import dev.faultline.program.runtime.ThreadCalls;
import dev.faultline.program.wire.Input;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.Request;
import dev.faultline.program.wire.Response;

/** One process of a guest: it handles an event by running threads until they are blocked. */
final class GuestProcess {

  private final Kernel kernel;
  private final ClassPath classPath;
  private final GuestClassLoader loader;
  private final ClassInitializer classes;
  private final TcpStack network;
  private final FileSystem files;
  private final MemoryCalls memory = new MemoryCalls();
  private final Lifecycle lifecycle;
  private final ClientDriver client;
  private final GuestHooks hooks;

  GuestProcess(Request start, Input.Start input, ClassPath classPath) {
    ProcessSpec spec = input.spec();
    this.kernel = new Kernel(spec, start.seed());
    kernel.timers().advanceTo(start.nanoTime(), start.epochNanos());
    this.classPath = classPath;
    this.loader = classPath.acquire(spec.entryPoint());
    this.classes = new ClassInitializer(kernel, loader);
    this.network = new TcpStack(kernel);
    this.files = new FileSystem(kernel, input.files(), classPath.readableRoots());
    StandardStreams streams = new StandardStreams(kernel);
    this.lifecycle = new Lifecycle(kernel, loader, streams, network);
    this.client = new ClientDriver(kernel, lifecycle, loader);
    Handlers handlers =
        new Handlers(
            new AttributeCalls(files),
            new ChannelCalls(kernel, files),
            new FileCalls(files),
            new MappingCalls(kernel, files),
            new PathCalls(kernel, files),
            new StreamCalls(files),
            new DescriptorCalls(kernel),
            new EnvironmentCalls(kernel),
            lifecycle,
            new LoaderCalls(kernel, loader),
            new ManagementCalls(kernel),
            memory,
            new NameCalls(kernel, network),
            new PollCalls(kernel),
            new RandomCalls(kernel),
            new SocketCalls(kernel, network),
            streams,
            new ThreadCalls(kernel));
    this.hooks = new GuestHooks(kernel, handlers, classes);
  }

  Response handle(Request request) {
    enter();
    try {
      kernel.timers().advanceTo(request.nanoTime(), request.epochNanos());
      files.setFull(request.isDiskFull());
      apply(request.input());
      kernel.scheduler().run(request.seed());
      files.flush();
      network.flush();
      return new Response(kernel.takeOutputs(), kernel.scheduler().nextWake());
    } finally {
      Hooks.exit();
    }
  }

  private void apply(Input input) {
    switch (input) {
      case Input.Start start -> {
        if (!start.spec().isClient()) {
          lifecycle.startMain();
        }
      }
      case Input.Synced result -> files.synced(result);
      case Input.Wake wake -> {}
      case Input.Receive receive -> network.receive(receive.peer(), receive.segment());
      case Input.Disconnect disconnect -> network.disconnect(disconnect.peer());
      case Input.Invoke invoke -> client.invoke(invoke);
      case Input.Stop stop -> lifecycle.stop();
      case Input.Destroy destroy -> throw new IllegalArgumentException("not an event");
    }
  }

  /** Releases the process; returns false if some of its threads remain. */
  boolean destroy() {
    enter();
    try {
      kernel.kill();
      if (!kernel.scheduler().unwind()) {
        return false;
      }
    } finally {
      Hooks.exit();
    }
    hooks.release();
    memory.freeAll();
    files.release();
    classPath.release(kernel.spec().entryPoint(), loader);
    return true;
  }

  private void
      enter() { // The JDK keeps the probe of a virtual thread, which selects queues and cells, in
    // its carrier.
    Vm.randomProbe(Thread.currentThread(), 1);
    Hooks.enter(hooks, classes.initialized());
  }
}
