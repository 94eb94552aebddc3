<?xml version="1.0" encoding="UTF-8"?>
<!-- The steps of the build for which Maven has no plugin. pom.xml runs them, and passes its properties and class paths. -->
<project xmlns:unless="ant:unless">

  <!-- Trains the shipped models. The trainer is not started if no input was touched, and trains only the models whose inputs have changed. -->
  <target name="models">
    <property name="trainer" location="${project.build.directory}/trainer"/>
    <uptodate property="trained" targetfile="${project.build.outputDirectory}/understanding/models.bin">
      <srcresources>
        <fileset dir="." includes="src/build.xml,dialogs/**,src/main/resources/understanding/**,src/*/java/org/bandeng/nlu/**,src/main/java/org/bandeng/chinese/*"/>
        <!-- A deleted script touches only its folder. -->
        <dirset dir="dialogs"/>
      </srcresources>
    </uptodate>
    <mkdir dir="${trainer}"/>
    <javac srcdir="src/test/java" includes="org/bandeng/nlu/ModelTrainer.java,org/bandeng/nlu/ModelCache.java" sourcepath="" destdir="${trainer}"
           classpathref="maven.compile.classpath" release="${maven.compiler.release}" encoding="UTF-8" includeantruntime="false">
      <compilerarg value="-proc:none"/>
    </javac>
    <java classname="org.bandeng.nlu.ModelTrainer" fork="true" failonerror="true" dir="${basedir}" unless:set="trained">
      <jvmarg line="-XX:+UseSerialGC -Xms1g -Xmx1g"/>
      <!-- A processor's own exp and log round differently, which is enough to change a model. -->
      <jvmarg line="-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-UseLibmIntrinsic"/>
      <classpath path="${trainer}"/>
      <classpath refid="maven.runtime.classpath"/>
      <arg file="${project.build.outputDirectory}"/>
      <arg file="${trainer}/models"/>
    </java>
  </target>

  <!-- Records the commit that the program prints with its version. Without git or .git the file is blank. -->
  <target name="commit">
    <exec executable="git" dir="${basedir}" outputproperty="git.head" errorproperty="git.error"
          resultproperty="git.result" failifexecutionfails="false">
      <arg line="--git-dir=.git rev-parse --verify --short=8 HEAD"/>
    </exec>
    <property name="git.head" value=""/>
    <echo file="${project.build.outputDirectory}/org/bandeng/commit.txt" message="${git.head}"/>
  </target>

  <!-- Checkstyle, Error Prone and NullAway. Only Ant's tasks read a list of exempt files. -->
  <target name="lint">
    <property name="lint" location="${project.build.directory}/lint"/>
    <delete dir="${lint}"/>
    <taskdef resource="com/puppycrawl/tools/checkstyle/ant/checkstyle-ant-task.properties"/>
    <property name="null.checks" value="-Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:HandleTestAssertionLibraries=true"/>
    <macrodef name="error-prone">
      <attribute name="part"/>
      <attribute name="options"/>
      <element name="files" implicit="true"/>
      <sequential>
        <mkdir dir="${lint}/@{part}"/>
        <javac srcdir="." sourcepath=""
               destdir="${lint}/@{part}" classpathref="maven.test.classpath" release="${maven.compiler.release}" encoding="UTF-8"
               includeantruntime="false" createMissingPackageInfoClass="false" failonerror="false" errorProperty="lint.errors">
          <files/>
          <compilerarg value="-processorpath"/>
          <compilerarg pathref="maven.plugin.classpath"/>
          <compilerarg line="-Xstdout '${lint}/@{part}.log' -XDcompilePolicy=simple --should-stop=ifError=FLOW"/>
          <compilerarg value="-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode @{options}"/>
        </javac>
      </sequential>
    </macrodef>
    <!-- Each task uses one core. The tasks differ in length, so three lanes keep two cores busy. -->
    <parallel>
      <error-prone part="main" options="${null.checks}">
        <include name="src/main/java/**/*.java"/>
        <excludesfile name="src/lint/exempt.txt"/>
      </error-prone>
      <error-prone part="test" options="-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF">
        <include name="src/test/java/**/*.java"/>
        <excludesfile name="src/lint/exempt.txt"/>
      </error-prone>
      <sequential>
        <checkstyle config="src/lint/checkstyle.xml">
          <fileset dir="." includes="src/*/java/**/*.java" excludesfile="src/lint/exempt.txt"/>
        </checkstyle>
        <!-- Exempt from the warnings only. -->
        <error-prone part="exempt" options="-XepDisableAllWarnings ${null.checks}">
          <includesfile name="src/lint/exempt.txt"/>
          <exclude name="src/test/**"/>
          <exclude name="**/Launcher.java"/>
        </error-prone>
      </sequential>
    </parallel>
    <!-- With -Werror, Error Prone would fall silent after the first file that has a warning. -->
    <concat>
      <fileset dir="${lint}" includes="*.log"/>
    </concat>
    <fail message="Error Prone has findings; they stand above.">
      <condition>
        <or>
          <isset property="lint.errors"/>
          <resourcecontains resource="${lint}/main.log" substring="errorprone.info/bugpattern"/>
          <resourcecontains resource="${lint}/test.log" substring="errorprone.info/bugpattern"/>
        </or>
      </condition>
    </fail>
  </target>
</project>
