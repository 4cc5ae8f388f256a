"""Recognises the columns of a class list by their titles."""

import re
import unicodedata

TITLES = {
    "username": "username user login loginid loginname sisloginid netid userid accountname account uid userprincipalname upn "
    "benutzername benutzernamen nutzername nutzernamen anmeldename kennung benutzerkennung nutzerkennung "
    "identifiant nomdutilisateur nomutilisateur usuario nombredeusuario 用户名 账号 帐号 登录名",
    "number": "studentid studentnumber studentno matriculationnumber matrikelnummer matrikelnr matrnr numeroetudiant numerodetudiant "
    "noetudiant netudiant matricule matricula numerodematricula 学号 学工号 學號",
    "platform_id": "orgdefinedid sisuserid idnumber idnummer numerodidentification numerodeid",
    "email": "email mail emailaddress mailaddress emailid emailadresse mailadresse courriel adressedecourriel adressecourriel "
    "adresseemail adressemail adresseelectronique mel correo correoelectronico direcciondecorreo direcciondecorreoelectronico "
    "enderecodeemail indirizzoemail 邮箱 电子邮件 电子邮箱 邮件 邮箱地址 邮件地址 电子邮件地址 電子郵件",
    "first_name": "firstname firstnames givenname givennames forename forenames first vorname vornamen prenom prenoms 名",
    "last_name": "lastname surname familyname last nachname familienname nomdefamille apellido apellidos primerapellido apellido1 "
    "apellidopaterno sobrenome cognome 姓 姓氏",
    "second_last_name": "segundoapellido apellido2 apellidomaterno",
    "name": "name names nom nome nombre nombres 名字",
    "full_name": "fullname student students studentname displayname participant sortablename vollstandigername vorundnachname "
    "teilnehmer teilnehmerin teilnehmende studentin nomcomplet prenomnom etudiant eleve nombrecompleto nombreyapellidos "
    "nombreapellidos alumno alumnoa estudiante firstnamelastname vornamenachname 姓名 全名 学生",
    "reversed_name": "namevorname nachnamevorname lastnamefirstname lastfirst nomprenom nometprenom apellidosynombre apellidosnombre "
    "apellidosynombres",
}
"""Titles by field, without accents, spaces or punctuation. "name" is whichever part of the name no other column holds."""

_COLUMNS_SEARCHED = 256
_MAX_TITLE_LENGTH = 80
_FIELDS = {title: field for field, titles in TITLES.items() for title in titles.split()}
_QUALIFIER = re.compile("^(?:student|participant|school|university|whatisyour|your|学生)")


def columns_of(titles: list[str]) -> dict[str, int]:
    """The position of each field in a header row; empty if no column identifies a person.

    An exact title wins over one such as "Student email", and then the leftmost. The user name is the login, else the student number,
    else the address, else the platform's own id.
    """
    keys = [_fold(title) for title in titles[:_COLUMNS_SEARCHED]]
    columns: dict[str, int] = {}
    for spellings in (keys, [_QUALIFIER.sub("", key) for key in keys]):
        for index, key in enumerate(spellings):
            if key in _FIELDS and index not in columns.values():
                columns.setdefault(_FIELDS[key], index)
    number, platform_id = columns.pop("number", None), columns.pop("platform_id", None)
    if number is not None:
        columns.setdefault("username", number)
    if columns.keys() & {"username", "email"}:
        return columns
    return {} if platform_id is None else columns | {"username": platform_id}


def _fold(title: str) -> str:
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKD", title[:_MAX_TITLE_LENGTH]).casefold()))
