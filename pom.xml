<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.spike</groupId>
  <artifactId>spike</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>SPIKE for Java</name>
  <description>A replicated secret store whose only login is a SPIFFE identity</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <!-- A module may use those listed before it. -->
  <modules>
    <module>tools/codegen</module>
    <module>api</module>
    <module>common/spiffe</module>
    <module>clients/java</module>
    <module>tools/testkit</module>
    <module>store</module>
    <module>common/server-runtime</module>
    <module>keeper</module>
    <module>raft</module>
    <module>nexus/console</module>
    <module>nexus/backup</module>
    <module>nexus/authorization</module>
    <module>nexus/audit</module>
    <module>nexus/identity</module>
    <module>nexus/secrets</module>
    <module>nexus/cluster</module>
    <module>nexus/keys</module>
    <module>nexus/investigation</module>
    <module>nexus/server</module>
    <module>cli/framework</module>
    <module>cli/importers</module>
    <module>cli/admin</module>
    <module>cli</module>
    <module>cli/dev</module>
    <module>controllers/sync</module>
    <module>controllers/rotator</module>
    <module>clients/spring-boot-starter</module>
    <module>tools/bench</module>
    <module>chaos-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <awssdk.version>2.59.7</awssdk.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <errorprone.flags></errorprone.flags>
    <errorprone.version>2.50.0</errorprone.version>
    <grpc.version>1.85.1</grpc.version>
    <jackson.version>3.3.0</jackson.version>
    <javaspiffe.version>0.8.17</javaspiffe.version>
    <jetty.version>12.1.15</jetty.version>
    <nullaway.version>0.14.3</nullaway.version>
    <prometheus.version>1.10.0</prometheus.version>
    <protobuf.version>4.36.2</protobuf.version>
    <ratis.version>3.3.0</ratis.version>
    <!-- A node that is rolled back must open the files, so a newer RocksDB needs its formats pinned first. -->
    <rocksdb.version>10.10.1</rocksdb.version>
    <!-- Without a classifier, the jar has the native libraries of all architectures; see the profile linux. -->
    <rocksdb.classifier></rocksdb.classifier>
    <logback.version>1.6.8</logback.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- The number of JVMs that run a module's tests. -->
    <test.forks>1</test.forks>
    <integration.test.forks>${test.forks}</integration.test.forks>
    <!-- Tags of the integration tests to run. A profile replaces the default tier with its own; profiles can be combined. -->
    <tier.default>core</tier.default>
    <tier.api>off</tier.api>
    <tier.slow>off</tier.slow>
    <tier.faults>off</tier.faults>
    <tier.packaging>off</tier.packaging>
    <tier.clients>off</tier.clients>
    <tier.chaos>off</tier.chaos>
    <tier.kubernetes>off</tier.kubernetes>
    <tier.nightly>off</tier.nightly>
    <skipUnitTests>${skipModuleTests}</skipUnitTests>
    <skipTests>false</skipTests>
    <unit.tests>!slow</unit.tests>
    <!-- The stages of .ci/run divide the modules among them. A module belongs to the stage servers unless it sets skipModuleTests. -->
    <skipModuleTests>${skipServerTests}</skipModuleTests>
    <skipServerTests>${skipTests}</skipServerTests>
    <skipToolTests>${skipTests}</skipToolTests>
    <test.jvm.agent></test.jvm.agent>
    <test.jvm.platform.flags></test.jvm.platform.flags>
    <!-- Test JVMs are short-lived, so growing the heap, the optimizing compiler and verifying classes would take much of their time. -->
    <test.jvm.flags>${jvm.flags} ${test.jvm.platform.flags} ${test.jvm.agent} -Xms512m -Xmx1g -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.jvm.flags>
    <!-- Modules whose integration tests run whole clusters in the test JVM use G1: a full collection pauses all nodes long enough to lose the quorum. -->
    <integration.test.gc>Serial</integration.test.gc>
    <integration.test.jvm.flags></integration.test.jvm.flags>
    <!-- For modules that run nodes in the test JVM. Only the optimizing compiler uses the processor's AES and SHA instructions; for other code, it costs more
         time than it saves. Profiling is off, because it slows down all code, and only that compiler reads the profiles. -->
    <optimize.cryptography>-XX:TieredStopAtLevel=4 -XX:CompilerDirectivesFile=${maven.multiModuleProjectDirectory}/config/optimize-cryptography.json -XX:+DisplayVMOutputToStderr -XX:-C1ProfileCalls -XX:-C1ProfileBranches -XX:-C1ProfileVirtualCalls -XX:-C1ProfileInlinedCalls -XX:-C1ProfileCheckcasts -XX:TypeProfileLevel=0</optimize.cryptography>
    <!-- Flags every JVM that loads Netty, RocksDB or our own native calls is started with. -->
    <jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.flags>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-server-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-authorization</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-audit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-identity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-secrets</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-keys</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-investigation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-nexus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-cli-framework</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-importers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-cli-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-dev</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-sync</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-rotator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.spike</groupId><artifactId>spike-bench</artifactId><version>${project.version}</version></dependency>
      <dependency>
        <groupId>io.spiffe</groupId>
        <artifactId>java-spiffe-core</artifactId>
        <version>${javaspiffe.version}</version>
        <exclusions>
          <!-- Only one address validator of these is used, by a class we never load. -->
          <exclusion><groupId>commons-beanutils</groupId><artifactId>commons-beanutils</artifactId></exclusion>
          <exclusion><groupId>commons-digester</groupId><artifactId>commons-digester</artifactId></exclusion>
          <exclusion><groupId>commons-collections</groupId><artifactId>commons-collections</artifactId></exclusion>
          <exclusion><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.spiffe</groupId><artifactId>grpc-netty-linux</artifactId><version>${javaspiffe.version}</version></dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.2.40</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>10.10</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>11.39</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>1.8</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>io.github.jopenlibs</groupId><artifactId>vault-java-driver</artifactId><version>6.2.1</version></dependency>
      <dependency><groupId>org.springframework.vault</groupId><artifactId>spring-vault-core</artifactId><version>4.0.0</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version><classifier>${rocksdb.classifier}</classifier></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <!-- The versions that Ratis and gRPC ask for have security advisories, the first in its copy of Netty. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.7.2-android</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><version>${jetty.version}</version></dependency>
      <!-- The SDK uses the JDK's HTTP client here, so the ones it brings are excluded. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>kms</artifactId>
        <version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.2</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.3.0</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.2</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <!-- Maven prints this name with the plugin's own, cryptic, complaint. -->
            <id>JDK-25-is-needed--install-one-or-set-JAVA_HOME</id>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration>
              <version>[25,26)</version>
              <!-- Also when Maven itself runs on 25, so that exec's java is this one and not whichever is on PATH. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>rules</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.1,)</version><message>Maven 3.8.1 or newer is needed to build SPIKE for Java.</message></requireMavenVersion>
                <dependencyConvergence/>
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-classfile,-this-escape</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes><include>src/*/java/**/*.java</include></includes>
            <eclipse><file>${maven.multiModuleProjectDirectory}/config/eclipse-format.properties</file></eclipse>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <skipTests>${skipUnitTests}</skipTests>
          <groups>${unit.tests}</groups>
          <argLine>${test.jvm.flags} -XX:+UseSerialGC</argLine>
          <forkCount>${test.forks}</forkCount>
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <!-- The rules between packages need the names of classes, not the bytes of every library. -->
            <archunit.resolveMissingDependenciesFromClassPath>false</archunit.resolveMissingDependenciesFromClassPath>
          </systemPropertyVariables>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <skipTests>${skipModuleTests}</skipTests>
          <argLine>${test.jvm.flags} -XX:+Use${integration.test.gc}GC ${integration.test.jvm.flags}</argLine>
          <forkCount>${integration.test.forks}</forkCount>
          <groups>(${tier.default}) | (!core &amp; !nightly &amp; ((${tier.api}) | ${tier.slow} | ${tier.faults} | ${tier.packaging} | ${tier.clients} | ${tier.chaos})) | ${tier.kubernetes} | ${tier.nightly}</groups>
          <!-- A shared cluster holds little while tests read all of it, and the same on every machine. -->
          <runOrder>alphabetical</runOrder>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Formatting, Error Prone and NullAway. They take several times as long as compiling, so other builds skip them. -->
    <profile>
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.flags} -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:NullAway:ERROR -Xep:RemoveUnusedImports:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A test that is selected by name runs without its tier's profile. -->
    <profile>
      <id>named-unit-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><unit.tests>any() | none()</unit.tests></properties>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><tier.default>!kubernetes &amp; !nightly</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <!-- The integration tests that have no tier's tag. -->
    <profile>
      <id>api</id>
      <properties>
        <tier.api>!slow &amp; !faults &amp; !packaging &amp; !clients &amp; !chaos &amp; !kubernetes</tier.api>
        <tier.default>off</tier.default>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <id>faults</id>
      <properties><tier.faults>faults</tier.faults><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <profile>
      <id>packaging</id>
      <properties><tier.packaging>packaging</tier.packaging><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <profile>
      <id>clients</id>
      <properties><tier.clients>clients</tier.clients><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <profile>
      <id>chaos</id>
      <properties><tier.chaos>chaos</tier.chaos><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <!-- After the other profiles of CI, so that its unit tests also run in a combination with them. -->
    <profile>
      <id>slow</id>
      <properties>
        <tier.slow>slow</tier.slow>
        <tier.default>off</tier.default>
        <unit.tests>slow</unit.tests>
        <skipUnitTests>${skipModuleTests}</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <id>kubernetes</id>
      <properties><tier.kubernetes>kubernetes</tier.kubernetes><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <profile>
      <id>nightly</id>
      <properties><tier.nightly>nightly</tier.nightly><tier.default>off</tier.default><skipUnitTests>true</skipUnitTests></properties>
    </profile>
    <!-- RocksDB publishes a smaller jar for 64-bit Linux, which includes ARM. -->
    <profile>
      <id>linux</id>
      <activation><os><name>linux</name></os></activation>
      <properties>
        <rocksdb.classifier>linux64</rocksdb.classifier>
        <test.jvm.platform.flags>-XX:+UseTransparentHugePages -Xlog:pagesize=off</test.jvm.platform.flags>
      </properties>
    </profile>
    <!-- One compiler for all modules, warm after the first; it needs what .mvn/jvm.config opens to it. -->
    <profile>
      <id>compiler-of-maven</id>
      <activation><jdk>25</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <!-- An executable that is named keeps the toolchain from having a compiler started for each module. -->
            <configuration><executable>${java.home}/bin/javac</executable><fork>false</fork></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Where Maven itself runs on another JDK: a compiler for each module, which does not live long enough for better code. -->
    <profile>
      <id>compiler-of-toolchain</id>
      <activation><jdk>!25</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Records what the test JVMs execute in target/jacoco.exec. scripts/coverage.sh joins the modules' files into one report. -->
    <profile>
      <id>coverage</id>
      <properties>
        <jacoco.version>0.8.15</jacoco.version>
        <test.jvm.agent>"-javaagent:${project.build.directory}/jacoco/agent.jar=destfile=${project.build.directory}/jacoco.exec,includes=io.spike.*"</test.jvm.agent>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>jacoco</id>
                <phase>process-test-classes</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/jacoco</outputDirectory>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>${jacoco.version}</version>
                      <classifier>runtime</classifier><destFileName>agent.jar</destFileName>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.jacoco</groupId><artifactId>org.jacoco.cli</artifactId><version>${jacoco.version}</version>
                      <classifier>nodeps</classifier><destFileName>cli.jar</destFileName>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Mutation tests. scripts/mutations.sh selects the classes and their tests. -->
    <profile>
      <id>mutations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.0</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version></dependency>
            </dependencies>
            <configuration>
              <!-- The modules that the selected one depends on have no mutants. -->
              <failWhenNoMutations>false</failWhenNoMutations>
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <!-- PIT kills a JVM that hangs, which leaves its temporary files behind. -->
              <argLine>${jvm.flags} -Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir=${maven.multiModuleProjectDirectory}/target/mutations/tmp</argLine>
              <excludedGroups>slow</excludedGroups>
              <threads>1</threads>
              <!-- On a busy machine, a shorter timeout would report survivors as hung. -->
              <timeoutConstant>15000</timeoutConstant>
              <outputFormats>XML,HTML</outputFormats>
            </configuration>
            <executions>
              <execution><phase>process-test-classes</phase><goals><goal>mutationCoverage</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
