package dev.faultline.program.bridge;

/** Opens all packages of the JDK to guests, as {@code --add-opens} would for each. */
public final class ModuleAdvice {

  private ModuleAdvice() {}

  /** Lets bytecode link to any package. The JVM checks that without asking {@link Module}. */
  public static void exportAll() {
    for (Module module : ModuleLayer.boot().modules()) {
      for (String name : module.getPackages()) {
        JdkInternals.exportToUnnamed(module, name);
      }
    }
  }

  /** The module that stands for everyone has no class loader. */
  @BytecodeAdvice(after = "java.lang.Module.implIsExportedOrOpen")
  public static boolean isOpen(boolean isDeclared, Module module, String name, Module other) {
    return isDeclared
        || (InstrumentationHooks.isOnCarrier()
            && !other.isNamed()
            && other.getClassLoader() != null
            && ModuleLayer.boot().equals(module.getLayer())
            && module.getPackages().contains(name));
  }
}
