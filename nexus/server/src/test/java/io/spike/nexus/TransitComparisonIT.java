package io.spike.nexus;

import io.spike.api.endpoint.MountEndpoints;
import io.spike.testkit.process.DevVault;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A {@link VaultComparison} of transit, at its built-in mount and at an alias. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class TransitComparisonIT {

  private static final String SCRIPT = """
      LIST keys
      GET keys/k
      POST keys/k {}
      POST keys/k {'auto_rotate_period':'2h'}
      POST keys/a.B_c {'auto_rotate_period':'10m'}
      POST keys/a.B_c {'type':'aes256-gcm96','auto_rotate_period':7200}
      GET keys?list=true
      POST encrypt/k {'plaintext':'aGk='} => ONE
      POST encrypt/k {'plaintext':'aG\\nk=\\n','associated_data':'YQ=='} => BOUND
      POST encrypt/k {'plaintext':''} => EMPTY
      POST encrypt/k {}
      POST encrypt/k {'plaintext':'!'}
      POST encrypt/k {'plaintext':'aGk'}
      POST encrypt/k {'plaintext':'aGk=','key_version':5}
      POST encrypt/k {'plaintext':'aGk=','key_version':-1}
      POST encrypt/k {'plaintext':'aGk=','context':'aGk='}
      POST encrypt/k {'plaintext':'aGk=','nonce':'aGk='}
      POST encrypt/k {'batch_input':[]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk=','reference':'r'},{'plaintext':''}]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'!','reference':'r'}]}
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'!'}],'partial_failure_response_code':207}
      POST encrypt/k {'batch_input':[{'plaintext':'!'}],'partial_failure_response_code':207}
      POST encrypt/new {'plaintext':'aGk='}
      GET keys/new
      POST decrypt/k {'ciphertext':'$ONE'}
      POST decrypt/k {'ciphertext':'$ONE\\n'}
      POST decrypt/k {'ciphertext':'$EMPTY'}
      POST decrypt/k {'ciphertext':'$BOUND','associated_data':'YQ=='}
      POST decrypt/k {'ciphertext':'$BOUND'}
      POST decrypt/k {'ciphertext':'$ONE','associated_data':'YQ=='}
      POST decrypt/new {'ciphertext':'$ONE'}
      POST decrypt/k {}
      POST decrypt/k {'ciphertext':'x'}
      POST decrypt/k {'ciphertext':'vault:v1'}
      POST decrypt/k {'ciphertext':'vault:vx:a'}
      POST decrypt/k {'ciphertext':'vault:v9:aaaa'}
      POST decrypt/k {'ciphertext':'vault:v-1:aaaa'}
      POST decrypt/k {'ciphertext':'vault:v1:!'}
      POST decrypt/k {'ciphertext':'vault:v1:aaaa'}
      POST decrypt/k {'batch_input':[{'ciphertext':'$ONE'},{'ciphertext':'$BOUND','associated_data':'YQ=='}]}
      POST decrypt/k {'batch_input':[{'ciphertext':'$ONE','reference':'r'},{'ciphertext':'x'}]}
      POST decrypt/no {'ciphertext':'$ONE'}
      POST rewrap/no {'ciphertext':'$ONE'}
      POST datakey/plaintext/no {}
      POST keys/no/rotate {}
      POST keys/no/config {}
      POST keys/no/trim {'min_available_version':1}
      DELETE keys/no
      POST keys/k/rotate {}
      POST keys/k/rotate {}
      POST rewrap/k {}
      POST rewrap/k {'ciphertext':'$ONE'} => THREE
      POST rewrap/k {'ciphertext':'$ONE','key_version':2}
      POST rewrap/k {'batch_input':[{'ciphertext':'$ONE','reference':'r'},{'ciphertext':'x'}]}
      POST rewrap/k {'batch_input':[{'ciphertext':'x'}]}
      POST datakey/plaintext/k {}
      POST datakey/plaintext/k {'bits':512}
      POST datakey/wrapped/k {'bits':128,'key_version':1}
      POST datakey/wrapped/k {'bits':100}
      POST keys/k/trim {'min_available_version':2}
      POST keys/k/config {}
      POST keys/k/config {'min_decryption_version':9}
      POST keys/k/config {'min_decryption_version':-1}
      POST keys/k/config {'min_decryption_version':0}
      POST keys/k/config {'min_encryption_version':9}
      POST keys/k/config {'min_encryption_version':-1}
      POST keys/k/config {'min_decryption_version':2}
      POST keys/k/config {'min_encryption_version':1}
      POST keys/k/config {'auto_rotate_period':'1m'}
      POST keys/k/config {'auto_rotate_period':'1d'}
      POST decrypt/k {'ciphertext':'$ONE'}
      POST encrypt/k {'plaintext':'aGk=','key_version':1}
      POST keys/k/config {'min_decryption_version':1}
      POST decrypt/k {'ciphertext':'$ONE'}
      POST keys/k/config {'min_decryption_version':2,'min_encryption_version':3}
      POST encrypt/k {'plaintext':'aGk=','key_version':2}
      POST keys/k/trim {}
      POST keys/k/trim {'min_available_version':3}
      POST keys/k/trim {'min_available_version':0}
      POST keys/k/trim {'min_available_version':2}
      POST keys/k/trim {'min_available_version':1}
      POST keys/k/config {'min_decryption_version':1}
      POST decrypt/k {'ciphertext':'$THREE'}
      GET encrypt/k
      POST keys/-x {} != 404 400
      POST keys/signing {'type':'ed25519'} != 200 400
      POST keys/d {'derived':true}
      POST keys/d {}
      POST encrypt/d {'plaintext':'aGk='}
      POST encrypt/d {'plaintext':'aGk=','context':'!'}
      POST encrypt/d {'context':'YQ==','batch_input':[{'plaintext':'aGk='}]}
      POST encrypt/users {'plaintext':'aGk=','context':'YQ=='} => ANN
      GET keys/users
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'Yg=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'YQA='}
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ==','associated_data':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN'}
      POST decrypt/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN','context':'Yg=='}]}
      POST decrypt/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN'}]}
      POST keys/users/rotate {}
      POST rewrap/users {'ciphertext':'$ANN'}
      POST rewrap/users {'ciphertext':'$ANN','context':'Yg=='}
      POST rewrap/users {'batch_input':[{'ciphertext':'$ANN','context':'YQ=='},{'ciphertext':'$ANN','context':'Yg=='}]}
      POST rewrap/users {'ciphertext':'$ANN','context':'YQ=='} => ANN
      POST decrypt/users {'ciphertext':'$ANN','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$ANN','context':'Yg=='}
      POST datakey/wrapped/users {}
      POST datakey/plaintext/users {'context':'YQ=='} => DATA
      POST rewrap/users {'ciphertext':'$DATA','context':'YQ=='}
      POST decrypt/users {'ciphertext':'$DATA','context':'Yg=='}
      POST encrypt/batch {'batch_input':[{'plaintext':'aGk='},{'plaintext':'aGk=','context':'YQ=='}]}
      GET keys/batch
      POST encrypt/batch {'batch_input':[{'plaintext':'aGk=','context':'YQ=='},{'plaintext':'aGk=','context':'!'}]}
      GET keys/batch
      POST encrypt/plain {'plaintext':'aGk=','context':''}
      GET keys/plain
      POST decrypt/k {'ciphertext':'$THREE','context':'Yg=='}
      POST keys/k {'derived':true} != 200 400
      POST encrypt/k {'plaintext':'aGk=','derived':true} != 200 400
      POST encrypt/k {'plaintext':'aGk=','context':'!'} != 400 200
      POST encrypt/k {'batch_input':[{'plaintext':'aGk='},{'plaintext':'aGk=','context':'YQ=='}]} != 400 200
      POST random {}
      POST random {'bytes':131072}
      POST random/4 {'format':'hex','bytes':8}
      POST random/platform/5 {'format':'base64'}
      POST random/all {'bytes':3}
      POST random/seal {}
      POST random/0 {}
      POST random {'format':'x'}
      POST random/131073 {} != 200 400
      POST hmac/k {'input':'aGk='} != 200 400
      POST encrypt/k {'plaintext':null} != 200 400
      POST encrypt/k {'plaintext':'aGk=','associated_data':'!'} != 500 400
      POST encrypt/k {'batch_input':[{}]} != 500 400
      POST encrypt/k {'plaintext':'aGk=','associated_data':'YQ=='} => BOUND
      POST rewrap/k {'ciphertext':'$BOUND','associated_data':'YQ=='} != 400 200
      DELETE keys/k
      POST keys/k/config {'deletion_allowed':true}
      DELETE keys/k
      GET keys/k
      """;

  @Test
  void sameRequestsGiveSameResults(TestCluster cluster, @TempDir Path home) throws Exception {
    new AuditCaller(cluster, TestCluster.SUPERUSER).ok(MountEndpoints.PUT_MOUNT.target(),
        "{'tenant':'transit-compared','path':'team/transit','type':'transit'}");
    try (DevVault vault = new DevVault(home)) {
      for (String mount : List.of("transit/", "team/transit/")) {
        vault.mount(mount, "transit");
        VaultComparison.assertSame(SCRIPT, mount, vault, cluster, "transit-compared");
      }
    }
  }
}
