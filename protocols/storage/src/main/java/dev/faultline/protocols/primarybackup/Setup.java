package dev.faultline.protocols.primarybackup;

/** The configuration, layout and rules that all nodes of a system share. */
public record Setup(PrimaryBackupConfig config, Layout layout, PrimaryBackupRules rules) {}
