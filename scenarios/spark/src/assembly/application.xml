<?xml version="1.0" encoding="UTF-8"?>
<!-- faultline-spark.jar: this module's classes, and Faultline's jars as files that Spark does not load. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>application</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.outputDirectory}</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>../library</directory>
      <outputDirectory>faultline/library</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>../all/src/dist/licences</directory>
      <outputDirectory>faultline/licences</outputDirectory>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>../../LICENSE</source>
      <outputDirectory>faultline</outputDirectory>
    </file>
  </files>
  <dependencySets>
    <dependencySet>
      <outputDirectory>faultline/lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <outputFileNameMapping>${artifact.artifactId}-${artifact.baseVersion}.${artifact.extension}</outputFileNameMapping>
    </dependencySet>
  </dependencySets>
</assembly>
