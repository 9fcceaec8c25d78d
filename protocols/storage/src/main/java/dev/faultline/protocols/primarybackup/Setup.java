package dev.faultline.protocols.primarybackup;

/** What all nodes of a system are told. */
public record Setup(PrimaryBackupConfig config, Layout layout, PrimaryBackupRules rules) {}
