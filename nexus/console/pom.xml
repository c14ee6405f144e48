<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-console</artifactId>
  <name>spike-console</name>
  <description>The web console's files, and the rules for serving them</description>
  <properties>
    <!-- bundle.sh has the checksums of this version. -->
    <esbuild.version>0.28.2</esbuild.version>
    <!-- The newest WebJar without CVE-2026-22028, which came with 10.26.5. Upgrade once there is one of 10.28.2 or later. -->
    <preact.version>10.26.4</preact.version>
  </properties>

  <!-- Preact and esbuild come from Maven Central, so that a build needs no Node.js. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>webjars</id>
            <phase>generate-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <includes>META-INF/resources/webjars/**</includes>
              <outputDirectory>${project.build.directory}/webjars</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper><pattern>^META-INF/resources/webjars/preact/[^/]+</pattern><replacement>preact</replacement></org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId><artifactId>esbuild__linux-x64</artifactId><version>${esbuild.version}</version>
                  <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/bundle.sh</executable>
              <arguments><argument>${os.name} ${os.arch}</argument></arguments>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
